// SPDX-License-Identifier: GPL-3.0-or-later
// console_probe FOLDER: creates the folder if it is alone in a console window that gets its output.
#include <windows.h>

int main(int argc, char** argv)
{
    DWORD unused = 0;
    const bool isSeen = GetConsoleWindow() != nullptr && GetConsoleProcessList(&unused, 1) == 1
                        && GetConsoleMode(GetStdHandle(STD_OUTPUT_HANDLE), &unused) != 0;
    return argc == 2 && isSeen && CreateDirectoryA(argv[1], nullptr) != 0 ? 0 : 1;
}
