// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/Certificate.h"
#include "ui/context/UiContext.h"

/// The questions that add and remove the CAs which certificate checks trust.
namespace quorate::ui {

void confirmAuthorities(const UiContext& context, const certificate::Bundle& found);
/// Asks for their files first.
void addAuthorities(const UiContext& context, QObject* owner);
void removeAuthority(const UiContext& context);

} // namespace quorate::ui
