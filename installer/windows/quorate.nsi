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
AllowSkipFiles off
SetCompressor /SOLID lzma

!insertmacro MUI_PAGE_DIRECTORY
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE German

LangString running ${LANG_ENGLISH} "Quorate is running. Stop any practice cluster, quit Quorate, and then choose Retry."
LangString running ${LANG_GERMAN} "Quorate läuft. Stoppen Sie alle Übungscluster, beenden Sie Quorate und wählen Sie dann Wiederholen."

; Every program of Quorate loads this library, and a loaded library cannot be opened for writing.
!macro RequireNotRunning
  check:
  IfFileExists "$INSTDIR\Qt6Core.dll" 0 free
  ClearErrors
  FileOpen $0 "$INSTDIR\Qt6Core.dll" a
  IfErrors +3
  FileClose $0
  Goto free
  MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "$(running)" /SD IDCANCEL IDRETRY check
  SetErrorLevel 2
  Abort
  free:
!macroend

Section
  !insertmacro RequireNotRunning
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
  !insertmacro RequireNotRunning
  !include "${REMOVALS}"
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  Delete "$SMPROGRAMS\Quorate.lnk"
  DeleteRegKey HKCU "${KEY}"
SectionEnd
