; SPDX-License-Identifier: GPL-3.0-or-later
; Installs Quorate for the current user. /S is silent, and /D=FOLDER (last, without quotes) chooses the folder.
; makensis -DVERSION=… -DFILES=FOLDER -DREMOVALS=FILE -DOUTPUT=FILE quorate.nsi
Unicode true
Target amd64-unicode
!include MUI2.nsh
!define KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\Quorate"
!define MUI_ICON quorate.ico
!define MUI_UNICON quorate.ico

Name Quorate
OutFile "${OUTPUT}"
RequestExecutionLevel user
InstallDir "$LOCALAPPDATA\Programs\Quorate"
InstallDirRegKey HKCU "${KEY}" InstallLocation
SetCompressor /SOLID lzma

!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE German

Section
  SetOutPath "$INSTDIR"
  File /r "${FILES}/*"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  CreateShortcut "$SMPROGRAMS\Quorate.lnk" "$INSTDIR\quorate.exe"
  WriteRegStr HKCU "${KEY}" DisplayName Quorate
  WriteRegStr HKCU "${KEY}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${KEY}" DisplayIcon "$INSTDIR\quorate.exe"
  WriteRegStr HKCU "${KEY}" InstallLocation "$INSTDIR"
  WriteRegStr HKCU "${KEY}" UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegStr HKCU "${KEY}" QuietUninstallString '"$INSTDIR\uninstall.exe" /S'
  WriteRegDWORD HKCU "${KEY}" NoModify 1
  WriteRegDWORD HKCU "${KEY}" NoRepair 1
SectionEnd

; Only the files that were installed are deleted, because the folder may hold others.
Section Uninstall
  !include "${REMOVALS}"
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  Delete "$SMPROGRAMS\Quorate.lnk"
  DeleteRegKey HKCU "${KEY}"
SectionEnd
