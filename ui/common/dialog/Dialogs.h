// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/Tokens.h"

#include "core/base/Error.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace quorate::ui {

/// Facts that are easier to compare in rows than in sentences. Cells wrap.
struct DialogTable {
    QStringList head{};
    std::vector<QStringList> rows{};
};

struct Message {
    Tone tone = Tone::Plain;
    QString title{};
    QString text{};
    QString details{};   ///< collapsed; can be copied
    DialogTable table{}; ///< below the text
};

/// A side effect of a change that the user must allow with a separate check box.
struct Consent {
    QString id{};
    QString text{};
};

/// A change that is about to be sent. The button names the action; the consequences appear above
/// it.
struct Confirmation {
    QString title{};          ///< "Reboot node-2"
    QString action{};         ///< the button: "Reboot node-2"
    QString decline{};        ///< the other button; empty: "Cancel"
    QString quorumSentence{}; ///< the quorum sentence during the change
    Tone quorumTone = Tone::Unknown;
    QString consequence{}; ///< who notices it, what cannot be undone
    QString whatIsSent{};  ///< collapsed: the exact requests
    QString typedName{};   ///< not empty: the operator must type it (destructive, on production)
    std::vector<Consent> consents{}; ///< initially unticked
    bool destructive = false;
    /// Polled every second while the dialog is open. Returns the current sentence and the reason
    /// the change is no longer possible (empty if it still is).
    std::function<std::pair<QString, QString>()> now{};
    QStringList risks{}; ///< what can be lost or disrupted; set apart above everything else
    DialogTable table{}; ///< what changes, below the consequence
};

struct FileQuestion {
    QString title{};
    QString fileName{};    ///< suggested name when saving
    QStringList filters{}; ///< "Packages (*.pkg)"; the first is the default
};

struct TextQuestion {
    QString title{};
    QString label{};
    QString text{};
    QString action{}; ///< the button
    bool secret = false;
    /// Returns why the text is invalid, or empty if valid. The dialog stays open until it is valid.
    std::function<QString(const QString& text)> problem{};
};

struct Choice {
    QString title{};
    QString text{};
    QStringList options{}; ///< most harmless first; Cancel is added
    /// If set, the options are a list and this is its button. Otherwise each option is a button.
    QString action{};
};

/// Everything a controller can ask the user. Answers arrive later by callback, never through a
/// nested event loop. No callback runs after this object is destroyed. Each window shows one
/// question at a time; the rest are queued.
class Dialogs {
public:
    Dialogs() = default;
    Dialogs(const Dialogs&) = delete;
    Dialogs& operator=(const Dialogs&) = delete;
    virtual ~Dialogs() = default;

    virtual void showMessage(const Message& message, std::function<void()> closed) = 0;
    virtual void showError(const Error& error, std::function<void()> closed) = 0;
    virtual void
    askConfirmation(const Confirmation& question,
                    std::function<void(bool yes, const QStringList& consents)> answer) = 0;
    void confirm(const Confirmation& question, std::function<void(bool yes)> answer)
    {
        askConfirmation(question, [answer = std::move(answer)](bool yes, const QStringList&) {
            if (answer) {
                answer(yes);
            }
        });
    }
    /// `answer` receives the option's index, or −1 if cancelled.
    virtual void choose(const Choice& question, std::function<void(int option)> answer) = 0;
    /// A list with check boxes and "Select all". `answer` receives the indices; empty: cancelled.
    virtual void chooseSeveral(const Choice& question,
                               std::function<void(QList<int> options)> answer) = 0;
    /// Null string: cancelled.
    virtual void askText(const TextQuestion& question,
                         std::function<void(QString text)> answer) = 0;
    /// Empty: cancelled.
    virtual void askOpenFile(const FileQuestion& question,
                             std::function<void(QString path)> answer) = 0;
    /// Several at once; empty: cancelled.
    virtual void askOpenFiles(const FileQuestion& question,
                              std::function<void(QStringList paths)> answer)
    {
        askOpenFile(question, [answer = std::move(answer)](const QString& path) {
            answer(path.isEmpty() ? QStringList() : QStringList(path));
        });
    }
    virtual void askSaveFile(const FileQuestion& question,
                             std::function<void(QString path)> answer) = 0;
    virtual void askDirectory(const FileQuestion& question,
                              std::function<void(QString path)> answer) = 0;
};

} // namespace quorate::ui
