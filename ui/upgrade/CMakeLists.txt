# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_upgrade
  SOURCES GuidedStep.cpp MethodChoice.cpp MethodPage.cpp PlanPage.cpp RunPage.cpp StartPage.cpp UpgradeController.cpp UpgradePane.cpp
          UpgradeWizard.cpp StepOutput.cpp VendorFilesPage.cpp WizardPages.cpp
  ALONE Lanes.cpp PlanFacts.cpp
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
