# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_upgrade
  SOURCES GuidedStep.cpp MethodChoice.cpp MethodPage.cpp PhaseGroups.cpp PlanPage.cpp RunPage.cpp RunProgress.cpp RunWords.cpp StartPage.cpp
          UpgradeController.cpp UpgradePane.cpp
          UpgradeWizard.cpp SaveReport.cpp StepOutput.cpp VendorFilesPage.cpp WizardPages.cpp
    Lanes.cpp OtherRunPage.cpp AvailabilityStrip.cpp PlanFacts.cpp PreflightMessage.cpp TakeOverDialog.cpp
    CheckList.cpp OffersCard.cpp PlanDetails.cpp ProgressTable.cpp WizardPackage.cpp
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
