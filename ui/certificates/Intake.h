// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Inputs.h"
#include "ui/context/UiContext.h"

class QDropEvent;
class QMimeData;

namespace quorate::ui {

/// Callback that receives a bundle with at least a certificate or a key, or an error. Not called if
/// the user gives no password or `owner` has been destroyed.
using BundleUse = std::function<void(Result<certificate::Bundle>)>;

/// Reads files and folders into one bundle.
void readChosen(const UiContext& context, QObject* owner, const QStringList& paths, BundleUse use);
using InputsUse = std::function<void(Result<certificate::Inputs>)>;
/// Reads each of them apart, and keeps those that hold nothing usable.
void readApart(const UiContext& context, QObject* owner, const QStringList& paths, InputsUse use);
/// Reads pasted text, then wipes it. For a HOST:PORT, fetches the certificates it serves.
void readPasted(const UiContext& context, QObject* owner, QByteArray text, BundleUse use);
/// Whether the text is a HOST:PORT, in which case reading takes a while.
[[nodiscard]] bool isEndpoint(const QByteArray& text);
void acceptFilesOrText(QDropEvent& drag);
/// The dragged files; empty if text was dragged.
[[nodiscard]] QStringList draggedFiles(const QMimeData& data);

} // namespace quorate::ui
