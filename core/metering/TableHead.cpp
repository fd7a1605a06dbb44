// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/TableHead.h"

#include "core/metering/TextSource.h"

#include <QHash>

namespace quorate::metering::detail {
namespace {

const QStringList kSpecial{QStringLiteral("start"), QStringLiteral("end"),
                           QStringLiteral("duration"), QStringLiteral("time")}; ///< as in Special
constexpr int kHeadRowsMax = 50; ///< titles and export details may precede the header
enum Special : int { Start = 100, End, Duration, Time };

struct Words {
    int meaning;
    const char* words; ///< lower case, without accents, spaces or punctuation
};
constexpr Words kWords[] = {
    {field::User,
     "user username userid userlogin login loginname account accountname person employee "
     "benutzer benutzername anwender nutzer kennung utilisateur nomutilisateur usuario "
     "utente gebruiker"},
    {field::Machine,
     "machine machinename computer computername pc workstation client clientname "
     "clientmachine clienthost device devicename rechner rechnername arbeitsplatz gerat "
     "poste ordinateur equipo"},
    {field::Address,
     "address ip ipaddress ipaddr clientip ipadresse adresse adresseip direccionip"},
    {field::Host, "host hostname server servername target targethost system"},
    {field::Product,
     "product productname application applicationname app appname feature featurename "
     "software program module produkt produktname programm anwendung produit producto "
     "prodotto"},
    {field::Version, "version productversion"},
    {field::Pool, "pool poolname licencepool licensepool lizenzpool"},
    {field::Reason, "reason cause denialreason grund ursache raison motivo"},
    {Start,
     "start started starttime startdate startedat startdatetime begin began begintime from "
     "checkout checkouttime checkedout out outtime logintime logon logontime sessionstart opened "
     "since beginn startzeit anfang von debut inicio inizio"},
    {End,
     "end ended endtime enddate endedat enddatetime finish finished stop stopped stoptime until to "
     "checkin checkintime checkedin in intime logout logouttime logoff logofftime sessionend "
     "closed "
     "ende endzeit bis fin fine"},
    {Duration, "duration length lasted dauer duree duracion durata minutes seconds hours minuten "
               "sekunden stunden"},
    {Time, "time timestamp at when date datetime deniedat zeit zeitpunkt datum"},
};

struct Unit {
    const char* words;
    double ms;
};
constexpr Unit kUnits[] = {{"ms millis milliseconds", 1},
                           {"s sec secs second seconds sekunden", 1000},
                           {"m min mins minute minutes minuten", 60'000},
                           {"h hour hours hrs std stunden", 3'600'000}};

/// Keeps only letters and digits, in lower case and without accents.
QString plain(const QString& text)
{
    QString word;
    for (const QChar c : text.normalized(QString::NormalizationForm_KD).toLower()) {
        if (c.isLetterOrNumber()) {
            word += c;
        }
    }
    return word;
}

bool isAmong(const char* words, const QString& word)
{
    return !word.isEmpty() && QString::fromLatin1(words).split(QLatin1Char(' ')).contains(word);
}

double unitCalled(const QString& word)
{
    for (const Unit& unit : kUnits) {
        if (isAmong(unit.words, word)) {
            return unit.ms;
        }
    }
    return 0;
}

/// Identifies a column by its name; -1 if unknown. Names like "Start (UTC)" and "duration_min" also
/// set the zone or unit in `head`.
int meaningOf(const QString& cell, TableHead& head)
{
    const qsizetype bracket =
        std::max(cell.indexOf(QLatin1Char('(')), cell.indexOf(QLatin1Char('[')));
    QString word = plain(cell.left(bracket < 0 ? cell.size() : bracket));
    QString more = bracket < 0 ? QString() : plain(cell.mid(bracket));
    if (more.isEmpty() && word.endsWith(QLatin1String("utc"))) {
        word.chop(3);
        more = QStringLiteral("utc");
    }
    for (const char* base : {"duration", "dauer"}) {
        if (more.isEmpty() && word.startsWith(QLatin1String(base))) {
            more = word.mid(qsizetype(qstrlen(base)));
            word = QString::fromLatin1(base);
        }
    }
    for (const Words& each : kWords) {
        if (isAmong(each.words, word)) {
            if (each.meaning == Duration) {
                head.unitMs = unitCalled(more.isEmpty() ? word : more);
            }
            head.isUtc = head.isUtc || more == QLatin1String("utc") || more == QLatin1String("gmt");
            return each.meaning;
        }
    }
    return -1;
}

/// The member of `head` that stores the column index for this meaning; null if there is none.
int* placeOf(TableHead& head, int meaning)
{
    switch (meaning) {
    case Start: return &head.start;
    case End: return &head.end;
    case Duration: return &head.duration;
    case Time: return &head.time;
    default: return meaning < 0 ? nullptr : &head.names[std::size_t(meaning)];
    }
}

int fieldNamed(const QString& name, TableHead& head)
{
    if (const auto at = kSpecial.indexOf(name.toLower()); at >= 0) {
        return Start + int(at);
    }
    Names names{.tables = {}, .attributes = head.attributes};
    if (const int known = names.fieldCalled(name); known >= 0) {
        return known;
    }
    head.attributes.append(name);
    return field::Own + int(head.attributes.size()) - 1;
}

QStringList textsOf(const std::vector<std::string_view>& cells)
{
    QStringList texts;
    for (const std::string_view cell : cells) {
        texts.append(decoded(cell).trimmed());
    }
    return texts;
}

/// Returns the header with the most recognised columns when using this separator.
Result<TableHead> bestHead(QIODevice& device, const ReadOptions& options, char separator)
{
    device.seek(0);
    auto source = TextSource::open(device, options.encoding);
    if (!source) {
        return fail(std::move(source).error());
    }
    RowReader rows(*std::move(source), separator);
    TableHead best;
    for (int count = 0; count < kHeadRowsMax && rows.nextRow(); ++count) {
        TableHead head = readHead(textsOf(rows.cells()), options);
        head.line = rows.line();
        head.separator = separator;
        if (head.isOfSessions() || head.isOfDenials()) {
            return head;
        }
        if (head.cells.size() > best.cells.size()) {
            best = head;
        }
    }
    return best;
}

} // namespace

QString headText(const QStringList& cells) { return cells.join(QLatin1Char('\n')); }

const Columns& columnsFor(const QStringList& cells, const ReadOptions& options)
{
    const auto known =
        options.columns.empty() ? options.columnsOf.find(headText(cells)) : options.columnsOf.end();
    return known == options.columnsOf.end() ? options.columns : known->second;
}

TableHead readHead(const QStringList& cells, const ReadOptions& options)
{
    TableHead head{.cells = cells};
    head.names.fill(-1);
    std::vector<bool> isUsed(std::size_t(cells.size()));
    for (const auto& [name, column] : columnsFor(cells, options)) {
        const auto at = cells.indexOf(column.trimmed(), 0);
        if (at >= 0 && name.isEmpty()) {
            isUsed[std::size_t(at)] = true;
            head.unused.append(cells.at(at));
        } else if (at >= 0 && head.attributes.size() + field::Own < kFieldsMax) {
            *placeOf(head, fieldNamed(name, head)) = int(at);
            isUsed[std::size_t(at)] = true;
            static_cast<void>(meaningOf(cells.at(at), head)); // for its unit
        }
    }
    for (int at = 0; at < int(cells.size()); ++at) {
        int* place =
            isUsed[std::size_t(at)] ? nullptr : placeOf(head, meaningOf(cells.at(at), head));
        if (place != nullptr && *place < 0) {
            *place = at;
        } else if (!isUsed[std::size_t(at)] && !cells.at(at).isEmpty()) {
            head.unused.append(cells.at(at));
        }
    }
    return head;
}

QStringList meaningsOf(const TableHead& head)
{
    QStringList meanings(head.cells.size());
    const auto put = [&meanings](int column, const QString& name) {
        if (column >= 0) {
            meanings[column] = name;
        }
    };
    const Names names{.tables = {}, .attributes = head.attributes};
    for (int field = 0; field < names.fieldCount(); ++field) {
        put(head.names[std::size_t(field)], names.nameOf(field));
    }
    put(head.start, kSpecial.at(0));
    put(head.end, kSpecial.at(1));
    put(head.duration, kSpecial.at(2));
    put(head.time, kSpecial.at(3));
    return meanings;
}

Result<TableHead> guessHead(QIODevice& device, const ReadOptions& options)
{
    TableHead best;
    for (const char separator : {',', ';', '\t', '|'}) {
        auto head = bestHead(device, options, separator);
        if (!head) {
            return head;
        }
        const bool isFound = head->isOfSessions() || head->isOfDenials();
        const bool wasFound = best.isOfSessions() || best.isOfDenials();
        if (isFound > wasFound || (isFound == wasFound && head->cells.size() > best.cells.size())) {
            best = *std::move(head);
        }
    }
    return best;
}

Result<TableHead> findHead(QIODevice& device, const ReadOptions& options)
{
    const auto guess = guessHead(device, options);
    if (!guess) {
        return fail(guess.error());
    }
    const TableHead& best = *guess;
    if (best.isOfSessions() || best.isOfDenials()) {
        for (const auto& [name, column] : options.columns) {
            if (!best.cells.contains(column.trimmed())) {
                return fail(ErrorKind::Validation, QStringLiteral("no-columns"),
                            QStringLiteral("The table has no column \"%1\"").arg(column),
                            QStringLiteral("It has %1").arg(best.cells.join(QStringLiteral(", "))));
            }
        }
        return best;
    }
    return fail(
        ErrorKind::Validation, QStringLiteral("no-columns"),
        QStringLiteral("No columns with the start and the end of sessions were found; the file "
                       "has: %1")
            .arg(best.cells.join(QStringLiteral(", ")).left(300)),
        QStringLiteral("Name them: --column start=NAME --column end=NAME"));
}

} // namespace quorate::metering::detail
