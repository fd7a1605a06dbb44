# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_products
  SOURCES
    ActivationsPage.cpp
    ActivationsPage.h
    BackupsPage.cpp
    BackupsPage.h
    LicencesPage.cpp
    LicencesPage.h
    LogDialog.cpp
    LogDialog.h
    MatrixView.cpp
    MatrixView.h
    MembersPage.cpp
    MembersPage.h
    NodePages.cpp
    NodePages.h
    ProductsPane.cpp
    ProductsPane.h
    PropertyDelegate.cpp
    PropertyDialog.cpp
    PropertyDialog.h
    PropertyEditor.cpp
    PropertyEditor.h
    ReplicationPage.cpp
    ReplicationPage.h
    ServicesPage.cpp
    ServicesPage.h
    ServiceTables.cpp
    TabbedPane.cpp
    TabbedPane.h
    WebServerDialog.cpp
    WebServerDialog.h
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
