# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_products
  SOURCES
    ActivationTable.cpp
    ActivationTable.h
    BackupsPage.cpp
    BackupsPage.h
    ChangeRow.cpp
    ChangeRow.h
    ItemCard.cpp
    ItemCard.h
    ItemTable.cpp
    ItemTable.h
    LicenceTable.cpp
    LicenceTable.h
    LogDialog.cpp
    LogDialog.h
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
    ServerTable.cpp
    ServerTable.h
    ServiceTable.cpp
    ServiceTable.h
    TabbedPane.cpp
    TabbedPane.h
    WebServerDialog.cpp
    WebServerDialog.h
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
