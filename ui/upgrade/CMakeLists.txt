# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_upgrade
  SOURCES Lanes.cpp PlanFacts.cpp PlanPage.cpp RunPage.cpp StartPage.cpp UpgradeController.cpp UpgradePane.cpp
          UpgradeWizard.cpp StepOutput.cpp VendorFilesPage.cpp WizardPages.cpp
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
