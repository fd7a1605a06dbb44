# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME ui_scenes IN pane_tests LABEL ui GUI SHARDS 8 PLACES 2 TIMEOUT 600
  SOURCES SceneWalkTest.cpp
  LINKS quorate::scenes quorate::language Qt6::Test)
# In German: the made-up language (5) has longer words. From 6 on: each size in its other theme.
set_tests_properties(ui_scenes_4 ui_scenes_6 ui_scenes_7 ui_scenes_8 PROPERTIES LABELS "ui;rare")
quorate_test(NAME ui_glance IN pane_tests LABEL ui GUI SOURCES GlanceTest.cpp LINKS quorate::scenes Qt6::Test)
