// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/TaskDialog.h"

#include "core/base/VisibleText.h"
#include "ui/cluster/ChangeQuestion.h"
#include "ui/cluster/NodeDoorActions.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/widget/Labels.h"
#include "ui/common/widget/Layouts.h"
#include "ui/common/widget/Lists.h"
#include "ui/common/widget/PageScroll.h"
#include "ui/connect/FileRow.h"
#include "ui/products/Outcome.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace quorate::ui {
namespace {

constexpr int kTaskWidth = 720;
constexpr int kTaskHeight = 540;
constexpr int kTaskMargin = 20;
constexpr int kTaskSpacing = 12;

std::pair<Glyph, Tone> taskMark(procedure::CheckOutcome outcome)
{
    return outcome == procedure::CheckOutcome::Passed   ? std::pair(Glyph::Check, Tone::Ok)
           : outcome == procedure::CheckOutcome::Failed ? std::pair(Glyph::Cross, Tone::Bad)
                                                        : std::pair(Glyph::Ring, Tone::Unknown);
}

} // namespace

TaskDialog::TaskDialog(const UiContext& context, service::ClusterService& cluster,
                       const systems::Task& task, const QString& subject, QWidget* parent)
    : QDialog(parent)
    , m_context(context)
    , m_cluster(&cluster)
    , m_task(task)
    , m_form(new QWidget(this))
    , m_notice(new NoticeBar(context.theme, this))
    , m_findings(new AttentionList(context.theme, this))
    , m_steps(new TextLabel(context.theme, TextStyle::Body, {}, this))
{
    const Theme& theme = context.theme;
    setObjectName(QStringLiteral("taskDialog"));
    setWindowTitle(visibleText(QStringLiteral("%1 (%2)").arg(
        task.title.translated(), clusterName(context.clusters, cluster.status()->identity))));
    resize(theme.px(kTaskWidth), theme.px(kTaskHeight));
    auto* column = new QVBoxLayout(this);
    const int margin = theme.px(kTaskMargin);
    column->setContentsMargins(margin, margin, margin, margin);
    column->setSpacing(theme.px(kTaskSpacing));
    auto* title = new TextLabel(theme, TextStyle::SentenceStrong, windowTitle(), this);
    title->setWordWrap(true);
    column->addWidget(title);
    auto* form = new QFormLayout(m_form);
    form->setContentsMargins(0, 0, 0, 0);
    for (const procedure::ParameterSpec& input : task.inputs) {
        addInput(*form, input,
                 m_values.empty() && !subject.isEmpty() ? subject : input.defaultValue);
    }
    column->addWidget(m_form);
    m_notice->setObjectName(QStringLiteral("taskNotice"));
    column->addWidget(m_notice);
    auto* body = new QWidget(this);
    auto* parts = flushLayout<QVBoxLayout>(body, theme.px(kTaskSpacing));
    parts->addWidget(m_findings);
    m_steps->setObjectName(QStringLiteral("taskSteps"));
    m_steps->setWordWrap(true);
    m_steps->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    parts->addWidget(m_steps);
    parts->addStretch(1);
    column->addWidget(new PageScroll(body, this), 1);
    column->addLayout(makeButtons());
    showGuide({});
    if (task.inputs.empty()) {
        prepare();
    }
}

void TaskDialog::addInput(QFormLayout& form, const procedure::ParameterSpec& input,
                          const QString& value)
{
    const QString title = visibleText(input.title.translated());
    const auto keep = [this, id = input.id](const QString& text) { setValue(id, text); };
    m_values[input.id] = value;
    QWidget* field = nullptr;
    if (input.format == systems::kNodeFormat) {
        auto* nodes = new QComboBox(m_form);
        for (const ClusterFileNode& node : m_cluster->clusterFile().nodes) {
            nodes->addItem(node.id.value);
        }
        nodes->setCurrentIndex(nodes->findText(value));
        connect(nodes, &QComboBox::currentTextChanged, this, keep);
        form.addRow(captionOf(title), nodes);
        field = nodes;
    } else {
        auto* edit = new QLineEdit(value, m_form);
        edit->setPlaceholderText(input.example);
        connect(edit, &QLineEdit::textChanged, this, keep);
        form.addRow(captionOf(title),
                    input.id == systems::kFileInput ? makeFileRow(
                        m_context, edit, QStringLiteral("chooseTaskFileButton"), title)
                                                    : edit);
        field = edit;
    }
    field->setObjectName(QLatin1String("input-") + input.id);
    field->setAccessibleName(title);
}

QLayout* TaskDialog::makeButtons()
{
    auto* row = new QHBoxLayout;
    const auto add = [this, row](const QString& words, const char* name, const auto& onClick) {
        auto* button = new QPushButton(words, this);
        button->setObjectName(QLatin1String(name));
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, onClick);
        row->addWidget(button);
        return button;
    };
    m_link = add(tr("Open link"), "taskLinkButton",
                 [this] { openInBrowser(m_context.dialogs, QUrl(m_guide.link)); });
    row->addStretch(1);
    m_prepare = add(m_task.steps.isEmpty() ? tr("Continue") : tr("Show steps"), "prepareTaskButton",
                    &TaskDialog::prepare);
    m_prepare->setDefault(true);
    m_verify = add(tr("Verify"), "verifyTaskButton", &TaskDialog::verify);
    add(tr("Close"), "closeTaskButton", &QDialog::reject);
    return row;
}

/// Steps and verdicts hold only for the values that were checked.
void TaskDialog::setValue(const QString& id, const QString& value)
{
    m_values[id] = value;
    showGuide({});
}

void TaskDialog::setBusy(bool isBusy)
{
    m_form->setEnabled(!isBusy);
    m_prepare->setEnabled(!isBusy && m_guide.steps.isEmpty());
    m_verify->setEnabled(!isBusy && m_guide.canVerify);
    m_notice->setNotice(Glyph::Turning, Tone::Accent, isBusy ? tr("Checking…") : QString());
}

void TaskDialog::showFindings(const service::TaskFindings& findings)
{
    std::vector<AttentionItem> items;
    items.reserve(findings.size() + std::size_t(m_guide.warnings.size()));
    for (const procedure::CheckResult& result : findings) {
        const auto [glyph, tone] = taskMark(result.outcome);
        items.push_back(
            {.glyph = glyph, .tone = tone, .text = service::taskFindingText(result).translated()});
    }
    for (const Text& warning : std::as_const(m_guide.warnings)) {
        items.push_back({.text = warning.translated()});
    }
    m_findings->setItems(items);
    m_findings->setVisible(!items.empty());
}

void TaskDialog::showGuide(const service::TaskGuide& guide)
{
    m_guide = guide;
    m_shownAt = m_context.clock.now();
    setBusy(false);
    showFindings(guide.findings);
    QStringList lines;
    for (const Text& step : guide.steps) {
        lines.append(Text::layout("%1. %2").arg(lines.size() + 1, step).translated());
    }
    if (!guide.link.isEmpty()) {
        lines.prepend(Text::tr("Link: %1").arg(guide.link).translated());
    }
    m_steps->setText(visibleLines(lines.join(QLatin1String("\n\n"))));
    m_steps->setVisible(!lines.isEmpty());
    m_link->setVisible(!guide.link.isEmpty());
    m_verify->setVisible(!m_task.steps.isEmpty());
    if (!guide.steps.isEmpty()) {
        m_notice->setNotice(Glyph::Info, Tone::Accent,
                            guide.canVerify
                                ? tr("Follow these steps, then click Verify.")
                                : tr("Follow these steps. Quorate cannot verify the result."));
    }
}

void TaskDialog::prepare()
{
    if (!m_cluster) {
        reject();
        return;
    }
    setBusy(true);
    deliver(service::prepareTask(*m_cluster, m_task, m_values, m_context.clock.now()), this,
            [this](const Result<service::TaskGuide>& guide) {
                showGuide(guide.value_or(service::TaskGuide{}));
                if (!guide) {
                    m_notice->setError(guide.error());
                } else if (m_cluster && !guide->change.steps.empty()) {
                    carryOut(guide->change);
                } else if (guide->steps.isEmpty()) {
                    verify();
                }
            });
}

void TaskDialog::verify()
{
    if (!m_cluster) {
        reject();
        return;
    }
    setBusy(true);
    showFindings({});
    deliver(service::verifyTask(*m_cluster, m_task, m_values, m_shownAt, m_context.clock.now()),
            this, [this](const Result<service::TaskVerdict>& verdict) {
                setBusy(false);
                if (!verdict) {
                    m_notice->setError(verdict.error());
                    return;
                }
                const auto [glyph, tone] = taskMark(verdict->outcome);
                m_notice->setNotice(glyph, tone, verdict->sentence.translated());
                showFindings(verdict->findings);
            });
}

void TaskDialog::carryOut(const service::Change& change)
{
    const auto showSending = [this] {
        setBusy(true);
        m_notice->setNotice(Glyph::Turning, Tone::Accent,
                            tr("In progress: %1").arg(m_task.title.translated()));
    };
    askChange(m_context, this,
              {m_cluster->status()->identity.id, change, m_task.title.translated(), showSending},
              [this](const Result<int>& done) {
                  setBusy(false);
                  showOutcome(*m_notice, m_task.title, done);
              });
}

} // namespace quorate::ui
