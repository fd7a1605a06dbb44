<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<component type="desktop-application">
  <id>org.quorate.Quorate</id>
  <name>Quorate</name>
  <summary>Monitor clusters and upgrade them without losing quorum</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <description>
    <p>
      Quorate is a console for operators of clustered appliances. It shows their health, products, certificates and licence
      use, and upgrades them node by node from a plan that you review first.
    </p>
  </description>
  <launchable type="desktop-id">org.quorate.Quorate.desktop</launchable>
  <provides>
    <binary>quorate</binary>
    <binary>quoratectl</binary>
    <binary>quorate-sandbox</binary>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
