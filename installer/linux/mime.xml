<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.quorate.cluster+json">
    <comment>Quorate cluster file</comment>
    <sub-class-of type="application/json"/>
    <glob pattern="cluster.json"/>
    <magic priority="60"><match type="string" value='"quorate-cluster/' offset="0:8192"/></magic>
  </mime-type>
  <mime-type type="application/vnd.quorate.package">
    <comment>Quorate practice package</comment>
    <glob pattern="*.qpkg"/>
  </mime-type>
</mime-info>
