// SPDX-License-Identifier: GPL-3.0-or-later
// A stand-in for Windows' ssh.exe, which Wine lacks. It passes its arguments and streams to
// ssh-relay.py, which runs the real OpenSSH client outside Wine.
#include <winsock2.h>

#include <cstdint>
#include <cstdlib>
#include <string>
#include <thread>

namespace {

std::string variable(const char* name)
{
    const char* value = std::getenv(name);
    return value != nullptr ? value : "";
}

void passInput(SOCKET relay)
{
    std::string bytes(65536, '\0');
    DWORD count = 0;
    while (
        ReadFile(GetStdHandle(STD_INPUT_HANDLE), bytes.data(), DWORD(bytes.size()), &count, nullptr)
            != 0
        && count > 0) {
        send(relay, bytes.data(), int(count), 0);
    }
    shutdown(relay, SD_SEND);
}

} // namespace

int main(int argc, char** argv)
{
    WSADATA sockets{};
    WSAStartup(MAKEWORD(2, 2), &sockets);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(u_short(std::stoi(variable("STAND_IN_SSH_PORT"))));
    const SOCKET relay = socket(AF_INET, SOCK_STREAM, 0);
    connect(relay, reinterpret_cast<sockaddr*>(&address), sizeof address);
    std::string request = variable("SSH_ASKPASS") + '\0' + variable("QUORATE_ASKPASS_SERVER") + '\0'
                          + variable("QUORATE_ASKPASS_TOKEN");
    for (int at = 1; at < argc; ++at) {
        request += '\0' + std::string(argv[at]);
    }
    request = std::to_string(request.size()) + '\n' + request;
    send(relay, request.data(), int(request.size()), 0);
    std::thread(passInput, relay).detach();

    struct {
        std::uint32_t stream; ///< 1 or 2, or 0 if `size` is the exit code
        std::uint32_t size;
    } head{};
    while (recv(relay, reinterpret_cast<char*>(&head), sizeof head, MSG_WAITALL) == sizeof head) {
        if (head.stream == 0) {
            ExitProcess(head.size == 255 ? UINT(-1) : head.size); // as ssh.exe does after a cut
        }
        std::string bytes(head.size, '\0');
        recv(relay, bytes.data(), int(head.size), MSG_WAITALL);
        DWORD written = 0;
        WriteFile(GetStdHandle(head.stream == 1 ? STD_OUTPUT_HANDLE : STD_ERROR_HANDLE),
                  bytes.data(), head.size, &written, nullptr);
    }
    ExitProcess(255);
}
