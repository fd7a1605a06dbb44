// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/certificate/Certificate.h"

#include <cstddef>
#include <optional>
#include <vector>

/// The files that a new certificate is put together from, and what each of them adds.
namespace quorate::certificate {

struct Input {
    QString name{}; ///< of the file or folder, or what stands for pasted text
    QString path{}; ///< empty if it was pasted
    Bundle contents{};
};
using Inputs = std::vector<Input>;

/// Reads each file or folder apart. Errors as for readFiles.
[[nodiscard]] Result<Inputs> readInputs(const QStringList& paths, const Secret& password = {});
/// A server certificate among `more` replaces the earlier ones and their keys.
void addInputs(Inputs& inputs, Inputs more);
/// All contents in one bundle. With several inputs, each problem names its own.
[[nodiscard]] Bundle merged(const Inputs& inputs);

/// One line of the list of inputs.
struct Part {
    enum class Fit { Plain, Good, Spare, Bad };
    std::size_t input = 0; ///< its index
    Text title{};          ///< "Private key"
    Text contents{};
    Fit fit = Fit::Plain;
    bool operator==(const Part&) const = default;
};
/// Certificates, then chains, then keys, then inputs that hold none of these.
[[nodiscard]] std::vector<Part> partsOf(const Inputs& inputs);
/// The root above `chain`, if one of the inputs holds it.
[[nodiscard]] std::optional<Certificate> rootAmong(const Inputs& inputs,
                                                   const std::vector<Certificate>& chain);
/// The first input with a key that belongs to no certificate of any input; null if there is none.
[[nodiscard]] const Input* strayKeyIn(const Inputs& inputs);

} // namespace quorate::certificate
