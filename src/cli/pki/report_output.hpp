// SPDX-License-Identifier: Apache-2.0
// Copyright the Hanse authors
// The output of commands that change certificates, trust or the layout of a site.
#pragma once

#include "admin/pki/certificate_files.hpp"
#include "cli/command.hpp"

namespace hanse::cli {

Answer render(const CertificateReport& report);
// Renders the report, or forwards the error.
Result<Answer> answer_from(const Result<CertificateReport>& report);
// Adds the report to an answer that has a text and a JSON object of its own.
void append_report(const CertificateReport& report, Answer& other);

}  // namespace hanse::cli
