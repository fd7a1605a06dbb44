<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>ErrorText</name>
    <message>
        <source>This step made no changes.</source>
        <translation>Dieser Schritt hat nichts geändert.</translation>
    </message>
    <message>
        <source>The connection failed</source>
        <translation>Die Verbindung ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>Quorate could not reach the node. The node itself may be healthy.</source>
        <translation>Quorate konnte den Knoten nicht erreichen. Der Knoten selbst ist möglicherweise in Ordnung.</translation>
    </message>
    <message>
        <source>Check the network connection to the node, then try again.</source>
        <translation>Prüfen Sie die Netzwerkverbindung zum Knoten und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The certificate is not trusted</source>
        <translation>Dem Zertifikat wird nicht vertraut</translation>
    </message>
    <message>
        <source>No data was sent, including your password.</source>
        <translation>Es wurden keine Daten gesendet, auch nicht Ihr Passwort.</translation>
    </message>
    <message>
        <source>Verify the fingerprint on the node before you trust it.</source>
        <translation>Prüfen Sie den Fingerabdruck auf dem Knoten, bevor Sie ihm vertrauen.</translation>
    </message>
    <message>
        <source>The request timed out</source>
        <translation>Zeitüberschreitung bei der Anfrage</translation>
    </message>
    <message>
        <source>The node may or may not have carried out the request. Quorate will check before it sends anything else.</source>
        <translation>Ob der Knoten die Anfrage ausgeführt hat, ist unbekannt. Quorate prüft das, bevor es etwas Weiteres sendet.</translation>
    </message>
    <message>
        <source>Wait for the node&apos;s status to refresh, then try again.</source>
        <translation>Warten Sie, bis der Status des Knotens aktualisiert ist, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>Completed steps were not rolled back.</source>
        <translation>Abgeschlossene Schritte wurden nicht zurückgesetzt.</translation>
    </message>
    <message>
        <source>Sign-in failed</source>
        <translation>Anmeldung fehlgeschlagen</translation>
    </message>
    <message>
        <source>Sign in again with a valid account for this cluster.</source>
        <translation>Melden Sie sich erneut mit einem gültigen Konto dieses Clusters an.</translation>
    </message>
    <message>
        <source>Permission denied</source>
        <translation>Keine Berechtigung</translation>
    </message>
    <message>
        <source>Use an account that has this permission, or contact the cluster&apos;s administrator.</source>
        <translation>Verwenden Sie ein Konto mit dieser Berechtigung oder wenden Sie sich an die Administration des Clusters.</translation>
    </message>
    <message>
        <source>Not found</source>
        <translation>Nicht gefunden</translation>
    </message>
    <message>
        <source>It may have been removed. Refresh and try again.</source>
        <translation>Das Element wurde möglicherweise entfernt. Aktualisieren Sie die Ansicht und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Not possible right now</source>
        <translation>Derzeit nicht möglich</translation>
    </message>
    <message>
        <source>Wait for the cluster&apos;s current operation to finish, then try again.</source>
        <translation>Warten Sie, bis der laufende Vorgang im Cluster abgeschlossen ist, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The node reported an error</source>
        <translation>Der Knoten hat einen Fehler gemeldet</translation>
    </message>
    <message>
        <source>Other nodes are not affected.</source>
        <translation>Andere Knoten sind nicht betroffen.</translation>
    </message>
    <message>
        <source>Check the details and the node&apos;s log before you try again.</source>
        <translation>Prüfen Sie die Details und das Protokoll des Knotens, bevor Sie es erneut versuchen.</translation>
    </message>
    <message>
        <source>Invalid response</source>
        <translation>Ungültige Antwort</translation>
    </message>
    <message>
        <source>The response was discarded.</source>
        <translation>Die Antwort wurde verworfen.</translation>
    </message>
    <message>
        <source>Check that the address belongs to a node with a supported version. If it does, include the details in a problem report.</source>
        <translation>Prüfen Sie, ob die Adresse zu einem Knoten mit unterstützter Version gehört. Falls ja, fügen Sie die Details einem Fehlerbericht bei.</translation>
    </message>
    <message>
        <source>Invalid input</source>
        <translation>Ungültige Eingabe</translation>
    </message>
    <message>
        <source>Correct the input and try again.</source>
        <translation>Korrigieren Sie die Eingabe und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Blocked to protect the cluster</source>
        <translation>Zum Schutz des Clusters blockiert</translation>
    </message>
    <message>
        <source>No changes were made.</source>
        <translation>Es wurden keine Änderungen vorgenommen.</translation>
    </message>
    <message>
        <source>Resolve the problem, then try again.</source>
        <translation>Beheben Sie das Problem und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Cannot read or write a file</source>
        <translation>Eine Datei kann nicht gelesen oder geschrieben werden</translation>
    </message>
    <message>
        <source>The cluster is not affected.</source>
        <translation>Der Cluster ist nicht betroffen.</translation>
    </message>
    <message>
        <source>Check the free disk space and file permissions on this computer.</source>
        <translation>Prüfen Sie den freien Speicherplatz und die Dateiberechtigungen auf diesem Computer.</translation>
    </message>
    <message>
        <source>Internal error in Quorate</source>
        <translation>Interner Fehler in Quorate</translation>
    </message>
    <message>
        <source>Quorate will send no more changes until the cluster&apos;s state is known.</source>
        <translation>Quorate sendet keine weiteren Änderungen, bis der Zustand des Clusters bekannt ist.</translation>
    </message>
    <message>
        <source>Copy the details for a problem report, then restart Quorate.</source>
        <translation>Kopieren Sie die Details für einen Fehlerbericht und starten Sie Quorate neu.</translation>
    </message>
    <message>
        <source>Kind: %1</source>
        <translation>Art: %1</translation>
    </message>
    <message>
        <source>Code: %1</source>
        <translation>Code: %1</translation>
    </message>
    <message>
        <source>Address: %1</source>
        <translation>Adresse: %1</translation>
    </message>
    <message>
        <source>HTTP status: %1</source>
        <translation>HTTP-Status: %1</translation>
    </message>
    <message>
        <source>Request: %1</source>
        <translation>Anfrage: %1</translation>
    </message>
    <message>
        <source>Context: %1</source>
        <translation>Kontext: %1</translation>
    </message>
    <message>
        <source>Message: %1</source>
        <translation>Meldung: %1</translation>
    </message>
    <message>
        <source>The package has not been verified</source>
        <translation>Das Paket wurde nicht verifiziert</translation>
    </message>
    <message>
        <source>The host key is not trusted</source>
        <translation>Der Hostschlüssel ist nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Sign-in was cancelled</source>
        <translation>Die Anmeldung wurde abgebrochen</translation>
    </message>
    <message>
        <source>This package cannot be used</source>
        <translation>Dieses Paket kann nicht verwendet werden</translation>
    </message>
</context>
<context>
    <name>EvidenceText</name>
    <message>
        <source>Evidence created on this computer is not signed. %1</source>
        <translation>Auf diesem Computer erstellte Nachweise werden nicht signiert. %1</translation>
    </message>
    <message>
        <source>Evidence created on this computer is signed by &quot;%1&quot;. To verify it, compare this SHA-256 fingerprint:
%2</source>
        <translation>Auf diesem Computer erstellte Nachweise werden von „%1“ signiert. Vergleichen Sie zum Verifizieren diesen SHA-256-Fingerabdruck:
%2</translation>
    </message>
</context>
<context>
    <name>Format</name>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 Tage</translation>
    </message>
    <message>
        <source> UTC</source>
        <translation> UTC</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>noch %1</translation>
    </message>
    <message>
        <source> · </source>
        <translation> · </translation>
    </message>
</context>
<context>
    <name>Glyph</name>
    <message>
        <source>good</source>
        <translation>gut</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>fehlerfrei</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>cleanup task</source>
        <translation>Aufräumaufgabe</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>add</source>
        <translation>hinzufügen</translation>
    </message>
    <message>
        <source>remove</source>
        <translation>entfernen</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>start</source>
        <translation>starten</translation>
    </message>
    <message>
        <source>stop</source>
        <translation>stoppen</translation>
    </message>
    <message>
        <source>refresh</source>
        <translation>aktualisieren</translation>
    </message>
    <message>
        <source>search</source>
        <translation>suchen</translation>
    </message>
    <message>
        <source>filter</source>
        <translation>filtern</translation>
    </message>
    <message>
        <source>copy</source>
        <translation>kopieren</translation>
    </message>
    <message>
        <source>save</source>
        <translation>speichern</translation>
    </message>
    <message>
        <source>open</source>
        <translation>öffnen</translation>
    </message>
    <message>
        <source>upload</source>
        <translation>hochladen</translation>
    </message>
    <message>
        <source>download</source>
        <translation>herunterladen</translation>
    </message>
    <message>
        <source>locked</source>
        <translation>gesperrt</translation>
    </message>
    <message>
        <source>note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>more</source>
        <translation>mehr</translation>
    </message>
    <message>
        <source>close</source>
        <translation>schließen</translation>
    </message>
</context>
<context>
    <name>LanePainter</name>
    <message>
        <source>planned</source>
        <translation>geplant</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>waiting for you</source>
        <translation>wartet auf Sie</translation>
    </message>
    <message>
        <source>done</source>
        <translation>erledigt</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>Voters ready</source>
        <translation>Bereite Stimmen</translation>
    </message>
    <message>
        <source>Nodes ready</source>
        <translation>Bereite Knoten</translation>
    </message>
    <message>
        <source>solid: observed</source>
        <translation>Linie: beobachtet</translation>
    </message>
    <message>
        <source>dashed: forecast</source>
        <translation>gestrichelt: Prognose</translation>
    </message>
    <message>
        <source>gap: no data</source>
        <translation>Lücke: keine Daten</translation>
    </message>
    <message>
        <source>quorum: %1</source>
        <translation>Quorum: %1</translation>
    </message>
    <message>
        <source>%1 needed</source>
        <translation>%1 nötig</translation>
    </message>
    <message>
        <source>now %1</source>
        <translation>jetzt %1</translation>
    </message>
</context>
<context>
    <name>PromptDialog</name>
    <message>
        <source>Enter a secret to continue</source>
        <translation>Geheimen Wert eingeben, um fortzufahren</translation>
    </message>
    <message>
        <source>Continue connecting to %1?</source>
        <translation>Verbindung zu %1 fortsetzen?</translation>
    </message>
    <message>
        <source>Password for %1</source>
        <translation>Passwort für %1</translation>
    </message>
    <message>
        <source>One-time code for %1</source>
        <translation>Einmalcode für %1</translation>
    </message>
    <message>
        <source>Question from SSH</source>
        <translation>Frage von SSH</translation>
    </message>
    <message>
        <source>Continue only if this fingerprint matches the one on the host&apos;s console.</source>
        <translation>Fahren Sie nur fort, wenn dieser Fingerabdruck mit dem auf der Konsole des Hosts übereinstimmt.</translation>
    </message>
    <message>
        <source>Do not connect</source>
        <translation>Nicht verbinden</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Your last entry was rejected. Try again.</source>
        <translation>Ihre letzte Eingabe wurde abgelehnt. Versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Repeat to confirm:</source>
        <translation>Zur Bestätigung wiederholen:</translation>
    </message>
    <message>
        <source>The two entries do not match.</source>
        <translation>Die beiden Eingaben stimmen nicht überein.</translation>
    </message>
    <message>
        <source>Quorate keeps it in memory until you quit, and never saves it.</source>
        <translation>Quorate behält die Eingabe bis zum Beenden im Arbeitsspeicher und speichert sie nie.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortfahren</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>The CA %1 expires first</source>
        <translation>Die CA %1 läuft zuerst ab</translation>
    </message>
    <message>
        <source>Self-signed</source>
        <translation>Selbstsigniert</translation>
    </message>
    <message>
        <source>Untrusted root</source>
        <translation>Root-CA nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Issuer missing</source>
        <translation>Aussteller fehlt</translation>
    </message>
    <message>
        <source>Name mismatch</source>
        <translation>Name passt nicht</translation>
    </message>
    <message>
        <source>Not trusted</source>
        <translation>Nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>Gültig</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>Expiring</source>
        <translation>Läuft ab</translation>
    </message>
    <message>
        <source>Not yet valid</source>
        <translation>Noch nicht gültig</translation>
    </message>
    <message>
        <source>Revoked</source>
        <translation>Widerrufen</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Abgelaufen</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Expires in</source>
        <translation>Restlaufzeit</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>Ausgestellt von</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Active since %1</source>
        <translation>Aktiv seit %1</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Previous certificate restored</source>
        <translation>Vorheriges Zertifikat wiederhergestellt</translation>
    </message>
    <message>
        <source>Restored, but not trusted</source>
        <translation>Wiederhergestellt, nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Active, but not trusted</source>
        <translation>Aktiv, aber nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Not restored yet</source>
        <translation>Noch nicht wiederhergestellt</translation>
    </message>
    <message>
        <source>Not replaced yet</source>
        <translation>Noch nicht ersetzt</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Current issuer</source>
        <translation>Aktueller Aussteller</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Encrypted file</source>
        <translation>Verschlüsselte Datei</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Decrypt</source>
        <translation>Entschlüsseln</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>stimmberechtigt</translation>
    </message>
    <message>
        <source>non-voter</source>
        <translation>ohne Stimmrecht</translation>
    </message>
    <message>
        <source>Ready, cordoned</source>
        <translation>Bereit, gesperrt</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>Startet neu</translation>
    </message>
    <message>
        <source>Joining</source>
        <translation>Tritt bei</translation>
    </message>
    <message>
        <source>Leaving</source>
        <translation>Verlässt den Cluster</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Overdue</source>
        <translation>Überfällig</translation>
    </message>
    <message>
        <source>No recent status</source>
        <translation>Kein aktueller Status</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Disk free</source>
        <translation>Speicher frei</translation>
    </message>
    <message>
        <source>Load</source>
        <translation>Last</translation>
    </message>
    <message>
        <source>Seen by peers</source>
        <translation>Gesehen von</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Age</source>
        <translation>Alter</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>%1 (last state: %2)</source>
        <translation>%1 (zuletzt: %2)</translation>
    </message>
    <message>
        <source>Reconnect…</source>
        <translation>Neu verbinden…</translation>
    </message>
    <message>
        <source>The password is missing or was rejected.</source>
        <translation>Das Passwort fehlt oder wurde abgelehnt.</translation>
    </message>
    <message>
        <source>Sign in…</source>
        <translation>Anmelden…</translation>
    </message>
    <message>
        <source>A certificate is not trusted.</source>
        <translation>Ein Zertifikat ist nicht vertrauenswürdig.</translation>
    </message>
    <message>
        <source>Review certificate…</source>
        <translation>Zertifikat ansehen…</translation>
    </message>
    <message>
        <source>The practice cluster is not responding. It may have been stopped.</source>
        <translation>Der Übungscluster antwortet nicht. Möglicherweise wurde er gestoppt.</translation>
    </message>
    <message>
        <source>Quorate cannot reach any node. Check this computer&apos;s network connection first.</source>
        <translation>Quorate kann keinen Knoten erreichen. Prüfen Sie zuerst die Netzwerkverbindung dieses Computers.</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>%1 has %2 of free disk space; an upgrade requires 12 GB</source>
        <translation>Auf %1 sind %2 Speicherplatz frei; ein Upgrade erfordert 12 GB</translation>
    </message>
    <message>
        <source>Package %1 is staged on %2 of %3 nodes</source>
        <translation>Paket %1 ist auf %2 von %3 Knoten bereitgestellt</translation>
    </message>
    <message>
        <source>Stage…</source>
        <translation>Bereitstellen…</translation>
    </message>
    <message>
        <source>Package %1 is staged on all nodes</source>
        <translation>Paket %1 ist auf allen Knoten bereitgestellt</translation>
    </message>
    <message>
        <source>Upgrade…</source>
        <translation>Upgrade…</translation>
    </message>
    <message>
        <source>Ready nodes</source>
        <translation>Bereite Knoten</translation>
    </message>
    <message>
        <source>%1: %2 (%3 needed)</source>
        <translation>%1: %2 (%3 nötig)</translation>
    </message>
    <message>
        <source>%1: %2 (exactly one needed)</source>
        <translation>%1: %2 (genau einer nötig)</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>%1: unknown</source>
        <translation>%1: unbekannt</translation>
    </message>
    <message>
        <source>Leader: %1</source>
        <translation>Leader: %1</translation>
    </message>
    <message>
        <source>Leader: unknown</source>
        <translation>Leader: unbekannt</translation>
    </message>
    <message>
        <source>No history has been recorded yet.</source>
        <translation>Es wurde noch kein Verlauf aufgezeichnet.</translation>
    </message>
    <message>
        <source>All voters were ready while monitored.</source>
        <translation>Während der Überwachung waren alle Stimmen bereit.</translation>
    </message>
    <message>
        <source>All nodes were ready while monitored.</source>
        <translation>Während der Überwachung waren alle Knoten bereit.</translation>
    </message>
    <message>
        <source>%1 on all nodes</source>
        <translation>%1 auf allen Knoten</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>held by %1 for %2</source>
        <translation>seit %2 von %1 gehalten</translation>
    </message>
    <message>
        <source>not held</source>
        <translation>frei</translation>
    </message>
    <message>
        <source>namespace %1</source>
        <translation>Namespace %1</translation>
    </message>
    <message>
        <source>The list of voters is not verified. There may be other voters.</source>
        <translation>Die Liste der stimmberechtigten Knoten ist nicht verifiziert. Es kann weitere geben.</translation>
    </message>
    <message>
        <source>Confirm…</source>
        <translation>Bestätigen…</translation>
    </message>
    <message>
        <source>Cannot query etcd directly: %1</source>
        <translation>etcd kann nicht direkt abgefragt werden: %1</translation>
    </message>
    <message>
        <source>%1 holds the maintenance lease</source>
        <translation>%1 hält die Wartungssperre</translation>
    </message>
    <message>
        <source>The licence %1 expires soon</source>
        <translation>Die Lizenz %1 läuft bald ab</translation>
    </message>
    <message>
        <source>The licence %1 has expired</source>
        <translation>Die Lizenz %1 ist abgelaufen</translation>
    </message>
    <message>
        <source>The licence %1 is invalid</source>
        <translation>Die Lizenz %1 ist ungültig</translation>
    </message>
    <message>
        <source>Show products</source>
        <translation>Produkte anzeigen</translation>
    </message>
    <message>
        <source>Draining</source>
        <translation>Wird geleert</translation>
    </message>
    <message>
        <source>Drained</source>
        <translation>Geleert</translation>
    </message>
    <message>
        <source>Updating</source>
        <translation>Wird aktualisiert</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Nicht bereit</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Nicht erreichbar</translation>
    </message>
    <message>
        <source>Not serving</source>
        <translation>Dienst nicht verfügbar</translation>
    </message>
    <message>
        <source>Unreachable, peers waiting</source>
        <translation>Nicht erreichbar, Frist läuft</translation>
    </message>
    <message>
        <source>No response yet</source>
        <translation>Noch keine Antwort</translation>
    </message>
    <message>
        <source>No contact with majority</source>
        <translation>Kein Kontakt zur Mehrheit</translation>
    </message>
    <message>
        <source>Isolated from peers</source>
        <translation>Von den anderen isoliert</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>staging</source>
        <translation>Staging</translation>
    </message>
    <message>
        <source>test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>practice</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>counts as production</source>
        <translation>gilt als Produktion</translation>
    </message>
    <message>
        <source>reconnect</source>
        <translation>neu verbinden</translation>
    </message>
    <message>
        <source>sign in</source>
        <translation>anmelden</translation>
    </message>
    <message>
        <source>certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>single node</source>
        <translation>Einzelknoten</translation>
    </message>
    <message>
        <source>tolerates %1</source>
        <translation>Toleranz %1</translation>
    </message>
    <message>
        <source>at risk</source>
        <translation>gefährdet</translation>
    </message>
    <message>
        <source>quorum lost</source>
        <translation>kein Quorum</translation>
    </message>
    <message>
        <source>rule broken</source>
        <translation>Regel verletzt</translation>
    </message>
    <message>
        <source>%1 old</source>
        <translation>%1 alt</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>live · %1</source>
        <translation>live · %1</translation>
    </message>
    <message>
        <source>not live · %1 old</source>
        <translation>nicht live · %1 alt</translation>
    </message>
    <message>
        <source>no response yet</source>
        <translation>noch keine Antwort</translation>
    </message>
    <message>
        <source>today %1</source>
        <translation>heute %1</translation>
    </message>
    <message>
        <source>yesterday %1</source>
        <translation>gestern %1</translation>
    </message>
    <message>
        <source>No certificates were found for this cluster</source>
        <translation>Für diesen Cluster wurden keine Zertifikate gefunden</translation>
    </message>
    <message>
        <source>Certificates have not been checked yet</source>
        <translation>Die Zertifikate wurden noch nicht geprüft</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>abgelaufen</translation>
    </message>
    <message>
        <source>today</source>
        <translation>heute</translation>
    </message>
    <message>
        <source>No backup information is available for this cluster</source>
        <translation>Für diesen Cluster liegen keine Informationen zu Sicherungen vor</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>Healthy (single node)</source>
        <translation>Intakt (Einzelknoten)</translation>
    </message>
    <message>
        <source>Rule broken</source>
        <translation>Regel verletzt</translation>
    </message>
    <message>
        <source>Reconnect required</source>
        <translation>Neu verbinden erforderlich</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>Wird verbunden</translation>
    </message>
    <message>
        <source>Sign-in required</source>
        <translation>Anmeldung erforderlich</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>Zertifikat nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>last: %1</source>
        <translation>zuletzt: %1</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Umgebung</translation>
    </message>
    <message>
        <source>Certificates expire</source>
        <translation>Zertifikatsablauf</translation>
    </message>
    <message>
        <source>Last backup</source>
        <translation>Letzte Sicherung</translation>
    </message>
    <message>
        <source>Work</source>
        <translation>Vorgang</translation>
    </message>
    <message>
        <source>oldest status: %1</source>
        <translation>ältester Status: %1</translation>
    </message>
    <message>
        <source>%1 (began after %2, while Quorate was not monitoring)</source>
        <translation>%1 (Beginn nach %2, als Quorate nicht überwachte)</translation>
    </message>
    <message>
        <source>Denied</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>Granted later</source>
        <translation>Später vergeben</translation>
    </message>
    <message>
        <source>Not a denial</source>
        <translation>Keine Ablehnung</translation>
    </message>
    <message>
        <source>Waited %1</source>
        <translation>%1 gewartet</translation>
    </message>
    <message>
        <source>Granted immediately</source>
        <translation>Sofort vergeben</translation>
    </message>
    <message>
        <source>No usage recorded</source>
        <translation>Keine Nutzung erfasst</translation>
    </message>
    <message>
        <source>May be too small</source>
        <translation>Möglicherweise zu klein</translation>
    </message>
    <message>
        <source>Size unknown</source>
        <translation>Größe unbekannt</translation>
    </message>
    <message>
        <source>%1 (%2 at peak utilisation)</source>
        <translation>%1 (%2 bei höchster Auslastung)</translation>
    </message>
    <message>
        <source>No. %1</source>
        <translation>Nr. %1</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Pool</source>
        <translation>Pool</translation>
    </message>
    <message>
        <source>Peak</source>
        <translation>Spitzenwert</translation>
    </message>
    <message>
        <source>Licence terms</source>
        <translation>Lizenzbedingungen</translation>
    </message>
    <message>
        <source>Licences</source>
        <translation>Lizenzen</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Ab</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Hours</source>
        <translation>Stunden</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Last heartbeat</source>
        <translation>Letztes Lebenszeichen</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>This session has missed at least six heartbeats (one is due every ten minutes). It is probably abandoned, but still holds a licence.</source>
        <translation>Von dieser Sitzung fehlen mindestens sechs Lebenszeichen (alle zehn Minuten wird eines erwartet). Sie ist vermutlich verwaist, belegt aber weiterhin eine Lizenz.</translation>
    </message>
    <message>
        <source>d MMMM yyyy</source>
        <translation>d. MMMM yyyy</translation>
    </message>
    <message>
        <source>dddd d MMMM yyyy, HH:mm</source>
        <translation>dddd, d. MMMM yyyy, HH:mm</translation>
    </message>
    <message>
        <source>Enter the number of licences on the Pools tab.</source>
        <translation>Geben Sie die Lizenzanzahl auf der Registerkarte „Pools“ ein.</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>Evaluation</source>
        <translation>Evaluierung</translation>
    </message>
    <message>
        <source>Pre-release</source>
        <translation>Vorabversion</translation>
    </message>
    <message>
        <source>Concurrent</source>
        <translation>Gleichzeitige Nutzung</translation>
    </message>
    <message>
        <source>Non-concurrent</source>
        <translation>Nicht gleichzeitige Nutzung</translation>
    </message>
    <message>
        <source>By hour</source>
        <translation>Pro Stunde</translation>
    </message>
    <message>
        <source>By day</source>
        <translation>Pro Tag</translation>
    </message>
    <message>
        <source>By week</source>
        <translation>Pro Woche</translation>
    </message>
    <message>
        <source>By month</source>
        <translation>Pro Monat</translation>
    </message>
    <message>
        <source>All data</source>
        <translation>Alle Daten</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last %1 days</source>
        <translation>Letzte %1 Tage</translation>
    </message>
    <message>
        <source>Peak usage per hour</source>
        <translation>Spitzenwert pro Stunde</translation>
    </message>
    <message>
        <source>Peak usage per day</source>
        <translation>Spitzenwert pro Tag</translation>
    </message>
    <message>
        <source>Peak usage per week</source>
        <translation>Spitzenwert pro Woche</translation>
    </message>
    <message>
        <source>Peak usage per %1 hours</source>
        <translation>Spitzenwert pro %1 Stunden</translation>
    </message>
    <message>
        <source>Not running</source>
        <translation>Läuft nicht</translation>
    </message>
    <message>
        <source>%1 of %2, redeploy needed</source>
        <translation>%1 von %2, neu ausrollen</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>Neustarts</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Image</translation>
    </message>
    <message>
        <source>Last seen</source>
        <translation>Zuletzt gesehen</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Objekt</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Meldung</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Step %1: %2</source>
        <translation>Schritt %1: %2</translation>
    </message>
    <message>
        <source>Steps %1: %2</source>
        <translation>Schritte %1: %2</translation>
    </message>
    <message>
        <source>This check must pass within %1:</source>
        <translation>Diese Prüfung muss innerhalb von %1 bestanden werden:</translation>
    </message>
    <message>
        <source>Started at %1</source>
        <translation>Gestartet um %1</translation>
    </message>
    <message>
        <source>Times out at %1</source>
        <translation>Zeitlimit endet um %1</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Handlungsbedarf</translation>
    </message>
    <message>
        <source>Out of service</source>
        <translation>Außer Betrieb</translation>
    </message>
    <message>
        <source>Outage</source>
        <translation>Ausfallzeit</translation>
    </message>
    <message>
        <source>Leader only</source>
        <translation>Nur Leader</translation>
    </message>
    <message>
        <source>Impact</source>
        <translation>Auswirkungen</translation>
    </message>
    <message>
        <source>Waits for</source>
        <translation>Wartet auf</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Zeitlimit</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>Bestanden</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Ausstehend</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Not verified</source>
        <translation>Nicht verifiziert</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Check</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>Differs from other endpoints</source>
        <translation>Weicht von anderen Endpunkten ab</translation>
    </message>
    <message>
        <source>Quorum needs %1 of %2</source>
        <translation>Quorum erfordert %1 von %2</translation>
    </message>
    <message>
        <source>Step %2 of %3: %1</source>
        <translation>Schritt %2 von %3: %1</translation>
    </message>
</context>
<context>
    <name>Reading</name>
    <message>
        <source>as of %1 ago</source>
        <translation>Stand: vor %1</translation>
    </message>
    <message>
        <source>%1 old</source>
        <translation>%1 alt</translation>
    </message>
</context>
<context>
    <name>Support</name>
    <message>
        <source>Support bundle saved</source>
        <translation>Supportpaket gespeichert</translation>
    </message>
    <message>
        <source>The logs, versions and settings were saved to %1. They contain host names and user names, but no passwords or keys. Review the files before you share them.</source>
        <translation>Protokolle, Versionen und Einstellungen wurden in %1 gespeichert. Sie enthalten Host- und Benutzernamen, aber keine Passwörter oder Schlüssel. Prüfen Sie die Dateien, bevor Sie sie weitergeben.</translation>
    </message>
    <message>
        <source>Save support bundle</source>
        <translation>Supportpaket speichern</translation>
    </message>
    <message>
        <source>ZIP archives (*.zip)</source>
        <translation>ZIP-Archive (*.zip)</translation>
    </message>
    <message>
        <source>Quorate cannot start</source>
        <translation>Quorate kann nicht starten</translation>
    </message>
    <message>
        <source>You can save a support bundle with the logs and versions that help to find the cause.</source>
        <translation>Sie können ein Supportpaket mit den Protokollen und Versionen speichern, die bei der Ursachensuche helfen.</translation>
    </message>
    <message>
        <source>Save support bundle…</source>
        <translation>Supportpaket speichern…</translation>
    </message>
    <message>
        <source>Cannot open the log folder</source>
        <translation>Der Protokollordner kann nicht geöffnet werden</translation>
    </message>
    <message>
        <source>Open %1 in a file manager or terminal.</source>
        <translation>Öffnen Sie %1 in einem Dateimanager oder Terminal.</translation>
    </message>
    <message>
        <source>Quorate logo</source>
        <translation>Quorate-Logo</translation>
    </message>
    <message>
        <source>A console for clustered appliances. Free software under the GNU General Public License, version 3 or later.</source>
        <translation>Eine Konsole für Appliance-Cluster. Freie Software unter der GNU General Public License, Version 3 oder höher.</translation>
    </message>
    <message>
        <source>No key for signing evidence is available on this computer.</source>
        <translation>Auf diesem Computer ist kein Schlüssel zum Signieren von Nachweisen verfügbar.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>The response is larger than %1 bytes</source>
        <translation>Die Antwort ist größer als %1 Bytes</translation>
    </message>
    <message>
        <source>The response is nested more than %1 levels deep or has more than %2 values</source>
        <translation>Die Antwort ist tiefer als %1 Ebenen verschachtelt oder hat mehr als %2 Werte</translation>
    </message>
    <message>
        <source>Not JSON at byte %1: %2</source>
        <translation>Kein JSON bei Byte %1: %2</translation>
    </message>
    <message>
        <source>The response is not a JSON object</source>
        <translation>Die Antwort ist kein JSON-Objekt</translation>
    </message>
    <message>
        <source>Field &quot;%1&quot;: expected %2</source>
        <translation>Feld „%1“: erwartet wird %2</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>eine Zeichenfolge</translation>
    </message>
    <message>
        <source>a shorter string</source>
        <translation>eine kürzere Zeichenfolge</translation>
    </message>
    <message>
        <source>an integer</source>
        <translation>eine ganze Zahl</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>eine Zahl</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true oder false</translation>
    </message>
    <message>
        <source>an ISO 8601 time</source>
        <translation>eine Zeitangabe nach ISO 8601</translation>
    </message>
    <message>
        <source>a list of strings</source>
        <translation>eine Liste von Zeichenfolgen</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>ein Objekt</translation>
    </message>
    <message>
        <source>a list of objects</source>
        <translation>eine Liste von Objekten</translation>
    </message>
    <message>
        <source>Cannot read %1: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>Check the path and the file&apos;s permissions</source>
        <translation>Prüfen Sie den Pfad und die Dateiberechtigungen</translation>
    </message>
    <message>
        <source>Cannot write %1: %2</source>
        <translation>%1 kann nicht geschrieben werden: %2</translation>
    </message>
    <message>
        <source>Choose another location, or free some disk space</source>
        <translation>Wählen Sie einen anderen Speicherort oder geben Sie Speicherplatz frei</translation>
    </message>
    <message>
        <source>it is not a regular file</source>
        <translation>es ist keine reguläre Datei</translation>
    </message>
    <message>
        <source>Other users can access %1</source>
        <translation>Andere Benutzer können auf %1 zugreifen</translation>
    </message>
    <message>
        <source>Move the file into your user folder, and remove the access of Everyone and Users on the Security tab of its properties</source>
        <translation>Verschieben Sie die Datei in Ihren Benutzerordner und entziehen Sie „Jeder“ und „Benutzer“ in den Eigenschaften unter „Sicherheit“ den Zugriff</translation>
    </message>
    <message>
        <source>Make the file private with chmod 600</source>
        <translation>Schützen Sie die Datei mit chmod 600</translation>
    </message>
    <message>
        <source>%1 is larger than %2</source>
        <translation>%1 ist größer als %2</translation>
    </message>
    <message>
        <source>Check that you chose the right file</source>
        <translation>Prüfen Sie, ob Sie die richtige Datei gewählt haben</translation>
    </message>
    <message>
        <source>the path exists and is not a regular file</source>
        <translation>der Pfad existiert und ist keine reguläre Datei</translation>
    </message>
    <message>
        <source>%1 already exists with different contents</source>
        <translation>%1 existiert bereits mit anderem Inhalt</translation>
    </message>
    <message>
        <source>Choose another location, or move the existing file first</source>
        <translation>Wählen Sie einen anderen Speicherort oder verschieben Sie zuerst die vorhandene Datei</translation>
    </message>
    <message>
        <source>The request was cancelled</source>
        <translation>Die Anfrage wurde abgebrochen</translation>
    </message>
    <message numerus="yes">
        <source>after %n attempts</source>
        <comment>after %n attempt</comment>
        <translation>
            <numerusform>nach %n Versuch</numerusform>
            <numerusform>nach %n Versuchen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <extracomment>The end of a list: &quot;node-1, node-2 and node-3&quot;.</extracomment>
        <translation>%1 und %2</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid version</source>
        <translation>„%1“ ist keine gültige Version</translation>
    </message>
    <message>
        <source>Use the form major.minor.patch, for example 14.2.0</source>
        <translation>Verwenden Sie die Form Major.Minor.Patch, zum Beispiel 14.2.0</translation>
    </message>
    <message>
        <source>This endpoint serves a different chain than %1</source>
        <translation>Dieser Endpunkt liefert eine andere Kette aus als %1</translation>
    </message>
    <message>
        <source>This endpoint serves a different certificate than %1</source>
        <translation>Dieser Endpunkt liefert ein anderes Zertifikat aus als %1</translation>
    </message>
    <message numerus="yes">
        <source>This endpoint serves a different chain than %n other endpoints</source>
        <comment>This endpoint serves a different chain than %n other endpoint</comment>
        <translation>
            <numerusform>Dieser Endpunkt liefert eine andere Kette aus als %n weiterer Endpunkt</numerusform>
            <numerusform>Dieser Endpunkt liefert eine andere Kette aus als %n weitere Endpunkte</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This endpoint serves a different certificate than %n other endpoints</source>
        <comment>This endpoint serves a different certificate than %n other endpoint</comment>
        <translation>
            <numerusform>Dieser Endpunkt liefert ein anderes Zertifikat aus als %n weiterer Endpunkt</numerusform>
            <numerusform>Dieser Endpunkt liefert ein anderes Zertifikat aus als %n weitere Endpunkte</numerusform>
        </translation>
    </message>
    <message>
        <source>Install the same certificate and chain on all endpoints</source>
        <translation>Installieren Sie auf allen Endpunkten dasselbe Zertifikat mit derselben Kette</translation>
    </message>
    <message>
        <source>The certificate cannot be read</source>
        <translation>Das Zertifikat kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>It is available at %1</source>
        <translation>Es ist unter %1 erhältlich</translation>
    </message>
    <message>
        <source>The certificate of %2, which issued %1, is missing</source>
        <translation>Das Zertifikat von %2, dem Aussteller von %1, fehlt</translation>
    </message>
    <message>
        <source>Add it to the end of the chain or, if it is your own root, add it as a trusted CA</source>
        <translation>Hängen Sie es an die Kette an. Ist es Ihre eigene Root-CA, fügen Sie sie als vertrauenswürdige CA hinzu</translation>
    </message>
    <message>
        <source>Add it to the chain after the server certificate</source>
        <translation>Fügen Sie es nach dem Serverzertifikat in die Kette ein</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
    <message>
        <source>The certificate is valid for %1, not for %2</source>
        <translation>Das Zertifikat gilt für %1, nicht für %2</translation>
    </message>
    <message>
        <source>Request a certificate that covers %1</source>
        <translation>Fordern Sie ein Zertifikat an, das %1 abdeckt</translation>
    </message>
    <message>
        <source>%1 is not allowed to issue server certificates</source>
        <translation>%1 darf keine Serverzertifikate ausstellen</translation>
    </message>
    <message>
        <source>Request the certificate from a different CA</source>
        <translation>Fordern Sie das Zertifikat bei einer anderen CA an</translation>
    </message>
    <message>
        <source>%1 is not a server certificate</source>
        <translation>%1 ist kein Serverzertifikat</translation>
    </message>
    <message>
        <source>Request a certificate with the extended key usage &quot;serverAuth&quot;</source>
        <translation>Fordern Sie ein Zertifikat mit der erweiterten Schlüsselverwendung „serverAuth“ an</translation>
    </message>
    <message>
        <source>The certificate %1 expired on %2</source>
        <translation>Das Zertifikat %1 ist am %2 abgelaufen</translation>
    </message>
    <message>
        <source>Renew the certificate</source>
        <translation>Erneuern Sie das Zertifikat</translation>
    </message>
    <message>
        <source>Replace it with the current certificate of that CA</source>
        <translation>Ersetzen Sie es durch das aktuelle Zertifikat dieser CA</translation>
    </message>
    <message>
        <source>The certificate %1 is not valid until %2</source>
        <translation>Das Zertifikat %1 ist erst ab %2 gültig</translation>
    </message>
    <message>
        <source>Wait until then. If that time has passed, correct the clock</source>
        <translation>Warten Sie bis dahin. Ist der Zeitpunkt bereits verstrichen, korrigieren Sie die Uhr</translation>
    </message>
    <message>
        <source>The certificate %1 is self-signed</source>
        <translation>Das Zertifikat %1 ist selbstsigniert</translation>
    </message>
    <message>
        <source>Replace it with one issued by a CA, or add it as a trusted CA on every client</source>
        <translation>Ersetzen Sie es durch ein von einer CA ausgestelltes oder fügen Sie es auf jedem Client als vertrauenswürdige CA hinzu</translation>
    </message>
    <message>
        <source>The root CA %1 is not trusted</source>
        <translation>Die Root-CA %1 ist nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>If it is your own root, add it as a trusted CA</source>
        <translation>Ist es Ihre eigene Root-CA, fügen Sie sie als vertrauenswürdige CA hinzu</translation>
    </message>
    <message>
        <source>%1 is not allowed to issue certificates</source>
        <translation>%1 darf keine Zertifikate ausstellen</translation>
    </message>
    <message>
        <source>The chain has more intermediate CAs than %1 allows</source>
        <translation>Die Kette enthält mehr Zwischen-CAs, als %1 zulässt</translation>
    </message>
    <message>
        <source>Request the certificate from a CA closer to the root</source>
        <translation>Fordern Sie das Zertifikat bei einer CA an, die näher an der Root-CA liegt</translation>
    </message>
    <message>
        <source>The signature of %1 does not match the supplied certificate of %2</source>
        <translation>Die Signatur von %1 passt nicht zum angegebenen Zertifikat von %2</translation>
    </message>
    <message>
        <source>Use the certificate of the CA that signed it</source>
        <translation>Verwenden Sie das Zertifikat der CA, die es signiert hat</translation>
    </message>
    <message>
        <source>Ask the CA to reissue the certificate</source>
        <translation>Lassen Sie das Zertifikat von der CA neu ausstellen</translation>
    </message>
    <message>
        <source>The key of %1 is too weak (%2)</source>
        <translation>Der Schlüssel von %1 ist zu schwach (%2)</translation>
    </message>
    <message>
        <source>Create a new key of at least RSA 2048 or EC P-256</source>
        <translation>Erstellen Sie einen neuen Schlüssel mit mindestens RSA 2048 oder EC P-256</translation>
    </message>
    <message>
        <source>The signature algorithm of %1 is too weak (%2)</source>
        <translation>Der Signaturalgorithmus von %1 ist zu schwach (%2)</translation>
    </message>
    <message>
        <source>Ask the CA to reissue the certificate with SHA-256</source>
        <translation>Lassen Sie das Zertifikat von der CA mit SHA-256 neu ausstellen</translation>
    </message>
    <message>
        <source>The private key does not match %1</source>
        <translation>Der private Schlüssel gehört nicht zu %1</translation>
    </message>
    <message>
        <source>Use the key that was created with the signing request</source>
        <translation>Verwenden Sie den Schlüssel, der mit der Zertifikatsanforderung erstellt wurde</translation>
    </message>
    <message>
        <source>%1 is a CA certificate and should not be used for a server</source>
        <translation>%1 ist ein CA-Zertifikat und sollte nicht für einen Server verwendet werden</translation>
    </message>
    <message>
        <source>Request a separate server certificate</source>
        <translation>Fordern Sie ein eigenes Serverzertifikat an</translation>
    </message>
    <message>
        <source>%1 appears only in the common name (CN), which current clients ignore</source>
        <translation>%1 steht nur im Common Name (CN), den aktuelle Clients ignorieren</translation>
    </message>
    <message>
        <source>Request a certificate that lists it as a subject alternative name</source>
        <translation>Fordern Sie ein Zertifikat an, das den Namen als Subject Alternative Name enthält</translation>
    </message>
    <message>
        <source>The CA %1 expires on %2, before the server certificate</source>
        <translation>Die CA %1 läuft am %2 ab, also vor dem Serverzertifikat</translation>
    </message>
    <message>
        <source>Renew both before that date</source>
        <translation>Erneuern Sie beide vor diesem Datum</translation>
    </message>
    <message>
        <source>The certificates are in the wrong order</source>
        <translation>Die Reihenfolge der Zertifikate ist falsch</translation>
    </message>
    <message>
        <source>Put the server certificate first, followed by each issuer in turn</source>
        <translation>Stellen Sie das Serverzertifikat an den Anfang, gefolgt vom jeweiligen Aussteller</translation>
    </message>
    <message>
        <source>The chain does not need %1 (issued by %2, expiry date %3), but older clients may rely on it</source>
        <translation>Die Kette benötigt %1 (ausgestellt von %2, Ablaufdatum %3) nicht, ältere Clients sind aber möglicherweise darauf angewiesen</translation>
    </message>
    <message>
        <source>Remove or replace it</source>
        <translation>Entfernen oder ersetzen Sie es</translation>
    </message>
    <message>
        <source>The input contains a private key but no certificate</source>
        <translation>Die Eingabe enthält einen privaten Schlüssel, aber kein Zertifikat</translation>
    </message>
    <message>
        <source>Add the matching certificate</source>
        <translation>Fügen Sie das passende Zertifikat hinzu</translation>
    </message>
    <message>
        <source>The folder %1 is empty or cannot be read</source>
        <translation>Der Ordner %1 ist leer oder nicht lesbar</translation>
    </message>
    <message>
        <source>Check the path and its permissions</source>
        <translation>Prüfen Sie den Pfad und seine Berechtigungen</translation>
    </message>
    <message>
        <source>Only the first %1 entries of %2 were read</source>
        <translation>Nur die ersten %1 Einträge von %2 wurden gelesen</translation>
    </message>
    <message>
        <source>Select fewer files</source>
        <translation>Wählen Sie weniger Dateien aus</translation>
    </message>
    <message>
        <source>%1 contains no CA certificate</source>
        <translation>%1 enthält kein CA-Zertifikat</translation>
    </message>
    <message>
        <source>Choose the file that contains the CA certificate</source>
        <translation>Wählen Sie die Datei mit dem CA-Zertifikat aus</translation>
    </message>
    <message>
        <source>A certificate in the keystore is damaged</source>
        <translation>Ein Zertifikat im Keystore ist beschädigt</translation>
    </message>
    <message>
        <source>Get a new copy of the file</source>
        <translation>Beschaffen Sie eine neue Kopie der Datei</translation>
    </message>
    <message>
        <source>The keystore is damaged or incomplete</source>
        <translation>Der Keystore ist beschädigt oder unvollständig</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a host name or an IP address</source>
        <translation>„%1“ ist weder ein Hostname noch eine IP-Adresse</translation>
    </message>
    <message>
        <source>Enter the name or URL that clients connect to</source>
        <translation>Geben Sie den Namen oder die URL ein, mit der sich Clients verbinden</translation>
    </message>
    <message>
        <source>The input contains %1 server certificates. Only this one was checked: %2</source>
        <translation>Die Eingabe enthält %1 Serverzertifikate. Nur dieses wurde geprüft: %2</translation>
    </message>
    <message>
        <source>To check a different one, specify its host name or supply it on its own</source>
        <translation>Um ein anderes zu prüfen, geben Sie dessen Hostnamen an oder übergeben Sie es einzeln</translation>
    </message>
    <message>
        <source>Copy the complete text from its source again</source>
        <translation>Kopieren Sie den vollständigen Text erneut aus der Quelle</translation>
    </message>
    <message>
        <source>The data is incomplete</source>
        <translation>Die Daten sind unvollständig</translation>
    </message>
    <message>
        <source>A PEM block has no END line</source>
        <translation>Einem PEM-Block fehlt die END-Zeile</translation>
    </message>
    <message>
        <source>The PEM block %1 is damaged</source>
        <translation>Der PEM-Block %1 ist beschädigt</translation>
    </message>
    <message>
        <source>The PEM block %1 contains neither a certificate nor a private key</source>
        <translation>Der PEM-Block %1 enthält weder ein Zertifikat noch einen privaten Schlüssel</translation>
    </message>
    <message>
        <source>Remove the block, or choose a different file</source>
        <translation>Entfernen Sie den Block oder wählen Sie eine andere Datei</translation>
    </message>
    <message>
        <source>This is a certificate signing request (CSR), not a certificate</source>
        <translation>Dies ist eine Zertifikatsanforderung (CSR), kein Zertifikat</translation>
    </message>
    <message>
        <source>Send it to your CA and use the certificate that the CA returns</source>
        <translation>Senden Sie sie an Ihre CA und verwenden Sie das Zertifikat, das Sie zurückerhalten</translation>
    </message>
    <message>
        <source>The type of a private key is not supported</source>
        <translation>Der Typ eines privaten Schlüssels wird nicht unterstützt</translation>
    </message>
    <message>
        <source>Use an RSA, EC or Ed25519 key</source>
        <translation>Verwenden Sie einen RSA-, EC- oder Ed25519-Schlüssel</translation>
    </message>
    <message>
        <source>The private key is encrypted</source>
        <translation>Der private Schlüssel ist verschlüsselt</translation>
    </message>
    <message>
        <source>The file is encrypted</source>
        <translation>Die Datei ist verschlüsselt</translation>
    </message>
    <message>
        <source>Enter its password</source>
        <translation>Geben Sie das Passwort ein</translation>
    </message>
    <message>
        <source>The password for the private key is incorrect</source>
        <translation>Das Passwort für den privaten Schlüssel ist falsch</translation>
    </message>
    <message>
        <source>The password for the file is incorrect</source>
        <translation>Das Passwort für die Datei ist falsch</translation>
    </message>
    <message>
        <source>Enter the correct password</source>
        <translation>Geben Sie das richtige Passwort ein</translation>
    </message>
    <message>
        <source>Only the first %1 certificates and %2 keys were read</source>
        <translation>Nur die ersten %1 Zertifikate und %2 Schlüssel wurden gelesen</translation>
    </message>
    <message>
        <source>Split the file</source>
        <translation>Teilen Sie die Datei auf</translation>
    </message>
    <message>
        <source>The file is encrypted with an insecure cipher that current software rejects</source>
        <translation>Die Datei ist mit einem unsicheren Verfahren verschlüsselt, das aktuelle Software ablehnt</translation>
    </message>
    <message>
        <source>Export it again with AES-256</source>
        <translation>Exportieren Sie sie erneut mit AES-256</translation>
    </message>
    <message>
        <source>The encryption uses more than %1 key derivation iterations</source>
        <translation>Die Verschlüsselung verwendet mehr als %1 Iterationen zur Schlüsselableitung</translation>
    </message>
    <message>
        <source>Export the file again with fewer iterations</source>
        <translation>Exportieren Sie die Datei erneut mit weniger Iterationen</translation>
    </message>
    <message>
        <source>Name not covered</source>
        <translation>Name nicht abgedeckt</translation>
    </message>
    <message>
        <source>Not checked: no response</source>
        <translation>Nicht geprüft: keine Antwort</translation>
    </message>
    <message>
        <source>Cannot verify without %1</source>
        <translation>Ohne %1 nicht prüfbar</translation>
    </message>
    <message>
        <source>Both chains name %1 as their root, but this cannot be verified without the root certificate</source>
        <translation>Beide Ketten nennen %1 als Root-CA, ohne deren Zertifikat lässt sich das aber nicht verifizieren</translation>
    </message>
    <message>
        <source>Trusted by system CAs</source>
        <translation>Vertrauen über System-CAs</translation>
    </message>
    <message>
        <source>Trusted through %1</source>
        <translation>Vertrauen über %1</translation>
    </message>
    <message>
        <source>Still requires trust in %1</source>
        <translation>Erfordert weiter Vertrauen in %1</translation>
    </message>
    <message>
        <source>Clients must trust %1</source>
        <translation>Clients müssen %1 vertrauen</translation>
    </message>
    <message>
        <source>The new CA %1 has the same name as the current one but is a different CA. Clients must be given the new CA certificate</source>
        <translation>Die neue CA %1 heißt wie die aktuelle, ist aber eine andere CA. Clients benötigen das neue CA-Zertifikat</translation>
    </message>
    <message>
        <source>Clients that trust only %1 will reject the new certificate</source>
        <translation>Clients, die nur %1 vertrauen, werden das neue Zertifikat ablehnen</translation>
    </message>
    <message>
        <source>%1 (issued by %2) will not be served, because it has expired or belongs to a different chain</source>
        <translation>%1 (ausgestellt von %2) wird nicht ausgeliefert, weil es abgelaufen ist oder zu einer anderen Kette gehört</translation>
    </message>
    <message>
        <source>The new chain lacks the cross-certificate for %1 that is currently served. Clients that trust only %2 need it</source>
        <translation>In der neuen Kette fehlt das derzeit ausgelieferte Cross-Zertifikat für %1. Clients, die nur %2 vertrauen, benötigen es</translation>
    </message>
    <message>
        <source>%1 serves both an EC and an RSA certificate. Only one of them will be replaced</source>
        <translation>%1 liefert sowohl ein EC- als auch ein RSA-Zertifikat aus. Nur eines davon wird ersetzt</translation>
    </message>
    <message>
        <source>No endpoint is known to serve this certificate, so the effect on clients was not checked</source>
        <translation>Es ist kein Endpunkt bekannt, der dieses Zertifikat ausliefert; die Auswirkung auf Clients wurde daher nicht geprüft</translation>
    </message>
    <message>
        <source>Clients that do not trust %1 will get a certificate error</source>
        <translation>Clients, die %1 nicht vertrauen, erhalten einen Zertifikatsfehler</translation>
    </message>
    <message>
        <source>This product expects %1 as the common name (CN) of the certificate</source>
        <translation>Dieses Produkt erwartet %1 als Common Name (CN) des Zertifikats</translation>
    </message>
    <message>
        <source>The certificate does not cover %1. Affected: %2</source>
        <translation>Das Zertifikat deckt %1 nicht ab. Betroffen: %2</translation>
    </message>
    <message>
        <source>The certificate was issued for %1 and covers none of the required names: %2</source>
        <translation>Das Zertifikat wurde für %1 ausgestellt und deckt keinen der erforderlichen Namen ab: %2</translation>
    </message>
    <message>
        <source>The new certificate does not cover %1; the current one does</source>
        <translation>Das neue Zertifikat deckt %1 nicht ab, das aktuelle dagegen schon</translation>
    </message>
    <message>
        <source>The new certificate expires on %1, earlier than the one on %2 (%3)</source>
        <translation>Das neue Zertifikat läuft am %1 ab, früher als das auf %2 (%3)</translation>
    </message>
    <message>
        <source>Install there manually</source>
        <translation>Dort manuell installieren</translation>
    </message>
    <message>
        <source>%1 also serves the current certificate. Install the new one there manually</source>
        <translation>Auch %1 liefert das aktuelle Zertifikat aus. Installieren Sie das neue dort manuell</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>%1 (issued by %2, expires %3, chain length %4, SHA-256 %5)</source>
        <translation>%1 (ausgestellt von %2, gültig bis %3, Kettenlänge %4, SHA-256 %5)</translation>
    </message>
    <message>
        <source>%1, public key %2…</source>
        <translation>%1, öffentlicher Schlüssel %2…</translation>
    </message>
    <message>
        <source>%1: %2 (unchanged)</source>
        <translation>%1: %2 (unverändert)</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>The input contains no server certificate</source>
        <translation>Die Eingabe enthält kein Serverzertifikat</translation>
    </message>
    <message>
        <source>The private key of %1 is missing. Add the key file</source>
        <translation>Der private Schlüssel von %1 fehlt. Fügen Sie die Schlüsseldatei hinzu</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name for a certificate</source>
        <translation>„%1“ ist kein gültiger Name für ein Zertifikat</translation>
    </message>
    <message>
        <source>Enter a DNS name or an IP address, such as 10.0.0.1 or fd00::1</source>
        <translation>Geben Sie einen DNS-Namen oder eine IP-Adresse ein, etwa 10.0.0.1 oder fd00::1</translation>
    </message>
    <message>
        <source>Unknown key type &quot;%1&quot;</source>
        <translation>Unbekannter Schlüsseltyp „%1“</translation>
    </message>
    <message>
        <source>Use ec, ec-p384, rsa, rsa-3072 or rsa-4096</source>
        <translation>Verwenden Sie ec, ec-p384, rsa, rsa-3072 oder rsa-4096</translation>
    </message>
    <message>
        <source>The first name in the list is longer than %1 characters</source>
        <translation>Der erste Name in der Liste ist länger als %1 Zeichen</translation>
    </message>
    <message>
        <source>Put a shorter name first, because it becomes the common name (CN)</source>
        <translation>Setzen Sie einen kürzeren Namen an den Anfang, da er zum Common Name (CN) wird</translation>
    </message>
    <message>
        <source>OpenSSL could not create the signing request</source>
        <translation>OpenSSL konnte die Zertifikatsanforderung nicht erstellen</translation>
    </message>
    <message>
        <source>The key cannot be encrypted</source>
        <translation>Der Schlüssel kann nicht verschlüsselt werden</translation>
    </message>
    <message>
        <source>Enter a passphrase</source>
        <translation>Geben Sie eine Passphrase ein</translation>
    </message>
    <message>
        <source>A CRL or OCSP response lists %1 as revoked, but its signature could not be verified</source>
        <translation>Eine CRL oder OCSP-Antwort führt %1 als widerrufen, aber ihre Signatur konnte nicht geprüft werden</translation>
    </message>
    <message>
        <source>Add the issuer&apos;s certificate, or confirm the status with the CA</source>
        <translation>Fügen Sie das Zertifikat des Ausstellers hinzu oder lassen Sie den Status von der CA bestätigen</translation>
    </message>
    <message>
        <source>The certificate %1 was revoked on %2</source>
        <translation>Das Zertifikat %1 wurde am %2 widerrufen</translation>
    </message>
    <message>
        <source>Replace the certificate and its key</source>
        <translation>Ersetzen Sie das Zertifikat und seinen Schlüssel</translation>
    </message>
    <message>
        <source>The CRL or OCSP response for %1 expired on %2</source>
        <translation>Die CRL oder OCSP-Antwort für %1 ist am %2 abgelaufen</translation>
    </message>
    <message>
        <source>Get a current one from the CA</source>
        <translation>Beschaffen Sie eine aktuelle Fassung von der CA</translation>
    </message>
    <message numerus="yes">
        <source>%n endpoints that have not responded yet</source>
        <comment>%n endpoint that has not responded yet</comment>
        <translation>
            <numerusform>%n Endpunkt, der noch nicht geantwortet hat</numerusform>
            <numerusform>%n Endpunkte, die noch nicht geantwortet haben</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n items were not checked: %1</source>
        <comment>%n item was not checked: %1</comment>
        <translation>
            <numerusform>%n Eintrag wurde nicht geprüft: %1</numerusform>
            <numerusform>%n Einträge wurden nicht geprüft: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n certificates have expired</source>
        <comment>%n certificate has expired</comment>
        <translation>
            <numerusform>%n Zertifikat ist abgelaufen</numerusform>
            <numerusform>%n Zertifikate sind abgelaufen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n certificates have been revoked</source>
        <comment>%n certificate has been revoked</comment>
        <translation>
            <numerusform>%n Zertifikat wurde widerrufen</numerusform>
            <numerusform>%n Zertifikate wurden widerrufen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n certificates are not yet valid</source>
        <comment>%n certificate is not yet valid</comment>
        <translation>
            <numerusform>%n Zertifikat ist noch nicht gültig</numerusform>
            <numerusform>%n Zertifikate sind noch nicht gültig</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n certificates are not trusted</source>
        <comment>%n certificate is not trusted</comment>
        <translation>
            <numerusform>%n Zertifikat ist nicht vertrauenswürdig</numerusform>
            <numerusform>%n Zertifikate sind nicht vertrauenswürdig</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n certificates expire soon</source>
        <comment>%n certificate expires soon</comment>
        <translation>
            <numerusform>%n Zertifikat läuft bald ab</numerusform>
            <numerusform>%n Zertifikate laufen bald ab</numerusform>
        </translation>
    </message>
    <message>
        <source>No certificates were checked</source>
        <translation>Es wurden keine Zertifikate geprüft</translation>
    </message>
    <message numerus="yes">
        <source>%n certificates were checked</source>
        <comment>%n certificate was checked</comment>
        <translation>
            <numerusform>%n Zertifikat wurde geprüft</numerusform>
            <numerusform>%n Zertifikate wurden geprüft</numerusform>
        </translation>
    </message>
    <message>
        <source>No certificate expires before %1</source>
        <translation>Kein Zertifikat läuft vor dem %1 ab</translation>
    </message>
    <message>
        <source>No certificate expires soon</source>
        <translation>Kein Zertifikat läuft bald ab</translation>
    </message>
    <message numerus="yes">
        <source>For %n certificates, the root is not available, so its expiry date is unknown</source>
        <comment>For %n certificate, the root is not available, so its expiry date is unknown</comment>
        <translation>
            <numerusform>Bei %n Zertifikat ist die Root-CA nicht verfügbar, ihr Ablaufdatum ist daher unbekannt</numerusform>
            <numerusform>Bei %n Zertifikaten ist die Root-CA nicht verfügbar, ihr Ablaufdatum ist daher unbekannt</numerusform>
        </translation>
    </message>
    <message>
        <source>Trusted as a TLS server</source>
        <translation>Als TLS-Server vertrauenswürdig</translation>
    </message>
    <message>
        <source>Trusted as a TLS server for %1</source>
        <translation>Als TLS-Server für %1 vertrauenswürdig</translation>
    </message>
    <message>
        <source>Not trusted as a TLS server</source>
        <translation>Als TLS-Server nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Not trusted as a TLS server for %1</source>
        <translation>Als TLS-Server für %1 nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>This certificate cannot be installed</source>
        <translation>Dieses Zertifikat kann nicht installiert werden</translation>
    </message>
    <message numerus="yes">
        <source>This certificate can be installed, but clients of %1 of %n endpoints will reject it</source>
        <comment>This certificate can be installed, but clients of %1 of %n endpoint will reject it</comment>
        <translation>
            <numerusform>Dieses Zertifikat kann installiert werden, aber Clients an %1 von %n Endpunkt werden es ablehnen</numerusform>
            <numerusform>Dieses Zertifikat kann installiert werden, aber Clients an %1 von %n Endpunkten werden es ablehnen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>This certificate can be installed, with %n warnings</source>
        <comment>This certificate can be installed, with %n warning</comment>
        <translation>
            <numerusform>Dieses Zertifikat kann installiert werden, es gibt aber %n Warnung</numerusform>
            <numerusform>Dieses Zertifikat kann installiert werden, es gibt aber %n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>This certificate can be installed</source>
        <translation>Dieses Zertifikat kann installiert werden</translation>
    </message>
    <message>
        <source>The file is larger than %1 MB, which is too large for a certificate</source>
        <translation>Die Datei ist größer als %1 MB und damit zu groß für ein Zertifikat</translation>
    </message>
    <message>
        <source>Choose a different file</source>
        <translation>Wählen Sie eine andere Datei</translation>
    </message>
    <message>
        <source>No certificate or private key was found</source>
        <translation>Es wurde weder ein Zertifikat noch ein privater Schlüssel gefunden</translation>
    </message>
    <message>
        <source>Use a file in PEM, DER, PKCS#7, PKCS#12, JKS, JCEKS or ZIP format</source>
        <translation>Verwenden Sie eine Datei im Format PEM, DER, PKCS#7, PKCS#12, JKS, JCEKS oder ZIP</translation>
    </message>
    <message>
        <source>The contents are nested too deeply</source>
        <translation>Der Inhalt ist zu tief verschachtelt</translation>
    </message>
    <message>
        <source>Extract the files first</source>
        <translation>Entpacken Sie die Dateien zuerst</translation>
    </message>
    <message>
        <source>The file mixes text with binary data that was not read</source>
        <translation>Die Datei enthält neben Text auch Binärdaten, die nicht gelesen wurden</translation>
    </message>
    <message>
        <source>Save the text and the binary data as separate files</source>
        <translation>Speichern Sie Text und Binärdaten in getrennten Dateien</translation>
    </message>
    <message>
        <source>The archive is too large to read completely</source>
        <translation>Das Archiv ist zu groß, um vollständig gelesen zu werden</translation>
    </message>
    <message>
        <source>The archive entry %1 is encrypted or damaged</source>
        <translation>Der Archiveintrag %1 ist verschlüsselt oder beschädigt</translation>
    </message>
    <message>
        <source>The archive is damaged or incomplete</source>
        <translation>Das Archiv ist beschädigt oder unvollständig</translation>
    </message>
    <message>
        <source>%1 (self-signed, expires %2, SHA-256 %3)</source>
        <translation>%1 (selbstsigniert, läuft ab am %2, SHA-256 %3)</translation>
    </message>
    <message>
        <source>%1 (issued by %2, expires %3, SHA-256 %4)</source>
        <translation>%1 (ausgestellt von %2, läuft ab am %3, SHA-256 %4)</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Drain {node}</source>
        <translation>{node} leeren</translation>
    </message>
    <message>
        <source>{node} will move its work to the other nodes and accept no new users until you return it to service. It keeps running, but does not count as ready.</source>
        <translation>{node} übergibt seine Last an die anderen Knoten und nimmt keine neuen Benutzer an, bis Sie ihn wieder in Betrieb nehmen. Er läuft weiter, zählt aber nicht als bereit.</translation>
    </message>
    <message>
        <source>Drain {node}: move its work to the other nodes and stop it from accepting new work.</source>
        <translation>Leeren Sie {node}: Verlagern Sie seine Last auf die anderen Knoten und sperren Sie ihn für neue Last.</translation>
    </message>
    <message>
        <source>Is {node} drained?</source>
        <translation>Ist {node} geleert?</translation>
    </message>
    <message>
        <source>Return to service</source>
        <translation>Wieder in Betrieb nehmen</translation>
    </message>
    <message>
        <source>Return {node} to service</source>
        <translation>{node} wieder in Betrieb nehmen</translation>
    </message>
    <message>
        <source>{node} will accept users again and count as ready.</source>
        <translation>{node} nimmt wieder Benutzer an und zählt als bereit.</translation>
    </message>
    <message>
        <source>Return {node} to service.</source>
        <translation>Nehmen Sie {node} wieder in Betrieb.</translation>
    </message>
    <message>
        <source>Is {node} back in service?</source>
        <translation>Ist {node} wieder in Betrieb?</translation>
    </message>
    <message>
        <source>Reboot</source>
        <translation>Neu starten</translation>
    </message>
    <message>
        <source>Reboot {node}</source>
        <translation>{node} neu starten</translation>
    </message>
    <message>
        <source>{node} will be drained and restarted. Its users move to the other nodes, and it rejoins automatically.</source>
        <translation>{node} wird geleert und neu gestartet. Seine Benutzer wechseln auf die anderen Knoten, und er tritt dem Cluster automatisch wieder bei.</translation>
    </message>
    <message>
        <source>Quorate cannot restart this machine and sends nothing to it. Reboot {node} manually (console, IPMI or SSH). Quorate blocks other maintenance on this cluster and waits up to 15 minutes for {node} to go offline, then up to 15 minutes for it to be ready.</source>
        <translation>Quorate kann diese Maschine nicht neu starten und sendet nichts an sie. Starten Sie {node} manuell neu (Konsole, IPMI oder SSH). Quorate sperrt andere Wartungsarbeiten an diesem Cluster und wartet bis zu 15 Minuten, bis {node} offline ist, und dann bis zu 15 Minuten, bis er bereit ist.</translation>
    </message>
    <message>
        <source>Restart {node} cleanly, without cutting its power, and wait until it responds.</source>
        <translation>Starten Sie {node} ordnungsgemäß neu, ohne die Stromversorgung zu trennen, und warten Sie, bis er antwortet.</translation>
    </message>
    <message>
        <source>Has {node} restarted, and is it responding?</source>
        <translation>Wurde {node} neu gestartet, und antwortet er?</translation>
    </message>
    <message>
        <source>Shut down</source>
        <translation>Herunterfahren</translation>
    </message>
    <message>
        <source>Shut down {node}</source>
        <translation>{node} herunterfahren</translation>
    </message>
    <message>
        <source>{node} will be drained and powered off. It stays offline until you start it manually.</source>
        <translation>{node} wird geleert und ausgeschaltet. Er bleibt offline, bis Sie ihn manuell starten.</translation>
    </message>
    <message>
        <source>Quorate cannot power off this machine and sends nothing to it. Shut down {node} manually (console, IPMI or SSH). Quorate blocks other maintenance on this cluster and waits up to 15 minutes for {node} to go offline. It stays offline until you start it.</source>
        <translation>Quorate kann diese Maschine nicht ausschalten und sendet nichts an sie. Fahren Sie {node} manuell herunter (Konsole, IPMI oder SSH). Quorate sperrt andere Wartungsarbeiten an diesem Cluster und wartet bis zu 15 Minuten, bis {node} offline ist. Er bleibt offline, bis Sie ihn starten.</translation>
    </message>
    <message>
        <source>Shut down {node} cleanly.</source>
        <translation>Fahren Sie {node} ordnungsgemäß herunter.</translation>
    </message>
    <message>
        <source>Is {node} powered off?</source>
        <translation>Ist {node} ausgeschaltet?</translation>
    </message>
    <message>
        <source>Stage package {package}</source>
        <translation>Paket {package} bereitstellen</translation>
    </message>
    <message>
        <source>Copy the package {package} to {node} and compare its SHA-256 with the plan.</source>
        <translation>Kopieren Sie das Paket {package} auf {node} und vergleichen Sie die SHA-256-Prüfsumme mit dem Plan.</translation>
    </message>
    <message>
        <source>Is {package} on {node}, with the same SHA-256?</source>
        <translation>Ist {package} mit derselben SHA-256-Prüfsumme auf {node} vorhanden?</translation>
    </message>
    <message>
        <source>Install package {package}</source>
        <translation>Paket {package} installieren</translation>
    </message>
    <message>
        <source>Install package {package} on {node}</source>
        <translation>Paket {package} auf {node} installieren</translation>
    </message>
    <message>
        <source>In the administration console of {node}, open the upgrade page, select {package}, accept the licence and wait for the installation to finish. Do not restart yet.</source>
        <translation>Öffnen Sie in der Verwaltungskonsole von {node} die Upgrade-Seite, wählen Sie {package}, akzeptieren Sie die Lizenz und warten Sie das Ende der Installation ab. Starten Sie noch nicht neu.</translation>
    </message>
    <message>
        <source>Was {package} installed on {node} without errors?</source>
        <translation>Wurde {package} fehlerfrei auf {node} installiert?</translation>
    </message>
    <message>
        <source>Check for updates</source>
        <translation>Nach Updates suchen</translation>
    </message>
    <message>
        <source>Check for updates on {node}</source>
        <translation>Auf {node} nach Updates suchen</translation>
    </message>
    <message>
        <source>In the administration console of {node}, open the online updates page and check for updates. Do not install them yet.</source>
        <translation>Öffnen Sie in der Verwaltungskonsole von {node} die Seite für Online-Updates und suchen Sie nach Updates. Installieren Sie sie noch nicht.</translation>
    </message>
    <message>
        <source>Have you checked for updates on {node}?</source>
        <translation>Haben Sie auf {node} nach Updates gesucht?</translation>
    </message>
    <message>
        <source>Install updates</source>
        <translation>Updates installieren</translation>
    </message>
    <message>
        <source>Install updates on {node}</source>
        <translation>Updates auf {node} installieren</translation>
    </message>
    <message>
        <source>In the administration console of {node}, install the available online updates. Do not restart yet.</source>
        <translation>Installieren Sie in der Verwaltungskonsole von {node} die verfügbaren Online-Updates. Starten Sie noch nicht neu.</translation>
    </message>
    <message>
        <source>Are all available updates installed on {node}?</source>
        <translation>Sind alle verfügbaren Updates auf {node} installiert?</translation>
    </message>
    <message>
        <source>Create and download a backup</source>
        <translation>Sicherung erstellen und herunterladen</translation>
    </message>
    <message>
        <source>Create a backup on {node}. Download the backup and its key to a safe place.</source>
        <translation>Erstellen Sie auf {node} eine Sicherung. Laden Sie die Sicherung und ihren Schlüssel an einen sicheren Ort herunter.</translation>
    </message>
    <message>
        <source>Do you have both the backup and its key?</source>
        <translation>Haben Sie sowohl die Sicherung als auch ihren Schlüssel?</translation>
    </message>
    <message>
        <source>Scale the cluster</source>
        <translation>Cluster skalieren</translation>
    </message>
    <message>
        <source>Sign in to {node} as root over SSH and run: cspctl cluster scale</source>
        <translation>Melden Sie sich als root über SSH bei {node} an und führen Sie aus: cspctl cluster scale</translation>
    </message>
    <message>
        <source>Did the command finish without errors?</source>
        <translation>Wurde der Befehl fehlerfrei beendet?</translation>
    </message>
    <message>
        <source>Start service {service}</source>
        <translation>Dienst {service} starten</translation>
    </message>
    <message>
        <source>Start {service} on {node}</source>
        <translation>{service} auf {node} starten</translation>
    </message>
    <message>
        <source>The service {service} will be started on {node}.</source>
        <translation>Der Dienst {service} wird auf {node} gestartet.</translation>
    </message>
    <message>
        <source>In the administration console of {node}, start the service {service}.</source>
        <translation>Starten Sie in der Verwaltungskonsole von {node} den Dienst {service}.</translation>
    </message>
    <message>
        <source>Is {service} running on {node}?</source>
        <translation>Läuft {service} auf {node}?</translation>
    </message>
    <message>
        <source>Stop service {service}</source>
        <translation>Dienst {service} stoppen</translation>
    </message>
    <message>
        <source>Stop {service} on {node}</source>
        <translation>{service} auf {node} stoppen</translation>
    </message>
    <message>
        <source>The service {service} will be stopped on {node}. Its users on this node will be disconnected.</source>
        <translation>Der Dienst {service} wird auf {node} gestoppt. Die Verbindungen seiner Benutzer auf diesem Knoten werden getrennt.</translation>
    </message>
    <message>
        <source>In the administration console of {node}, stop the service {service}.</source>
        <translation>Stoppen Sie in der Verwaltungskonsole von {node} den Dienst {service}.</translation>
    </message>
    <message>
        <source>Is {service} stopped on {node}?</source>
        <translation>Ist {service} auf {node} gestoppt?</translation>
    </message>
    <message>
        <source>Manual step</source>
        <translation>Manueller Schritt</translation>
    </message>
    <message>
        <source>Cordon</source>
        <translation>Für neue Last sperren</translation>
    </message>
    <message>
        <source>Cordon {node}</source>
        <translation>{node} für neue Last sperren</translation>
    </message>
    <message>
        <source>{node} will accept no new work until you return it to service. Its current work keeps running, and it still votes.</source>
        <translation>{node} nimmt keine neue Last an, bis Sie ihn wieder in Betrieb nehmen. Die vorhandene Last läuft weiter, und er bleibt stimmberechtigt.</translation>
    </message>
    <message>
        <source>Stop {node} from accepting new work. Leave its current work running.</source>
        <translation>Sperren Sie {node} für neue Last. Lassen Sie die vorhandene Last weiterlaufen.</translation>
    </message>
    <message>
        <source>Has {node} stopped accepting new work?</source>
        <translation>Ist {node} für neue Last gesperrt?</translation>
    </message>
    <message>
        <source>Redeploy {kind} {namespace}/{name}</source>
        <translation>{kind} {namespace}/{name} neu ausrollen</translation>
    </message>
    <message>
        <source>All instances of {namespace}/{name} will be restarted, a few at a time, as the workload specifies. Its users may have to reconnect.</source>
        <translation>Alle Instanzen von {namespace}/{name} werden gemäß den Vorgaben des Workloads nach und nach neu gestartet. Benutzer müssen sich möglicherweise neu verbinden.</translation>
    </message>
    <message>
        <source>Redeploy {kind} {namespace}/{name} and wait for the rollout to finish.</source>
        <translation>Rollen Sie {kind} {namespace}/{name} neu aus und warten Sie das Ende des Rollouts ab.</translation>
    </message>
    <message>
        <source>Are all instances of {name} new and ready?</source>
        <translation>Sind alle Instanzen von {name} neu und bereit?</translation>
    </message>
    <message>
        <source>Disable replication</source>
        <translation>Replikation deaktivieren</translation>
    </message>
    <message>
        <source>Note which server is the master. In the administration console of each slave, set replication to standalone. Then do the same on the master.</source>
        <translation>Notieren Sie, welcher Server der Master ist. Stellen Sie die Replikation in der Verwaltungskonsole jedes Slaves auf Standalone und danach ebenso auf dem Master.</translation>
    </message>
    <message>
        <source>Is every server standalone?</source>
        <translation>Laufen alle Server im Standalone-Modus?</translation>
    </message>
    <message>
        <source>Restore replication</source>
        <translation>Replikation wiederherstellen</translation>
    </message>
    <message>
        <source>In the administration consoles, restore the role of the master, then of each slave. Add the master on each slave and each slave on the master, and test every connection.</source>
        <translation>Stellen Sie in den Verwaltungskonsolen zuerst die Rolle des Masters und dann die jedes Slaves wieder her. Tragen Sie den Master auf jedem Slave und jeden Slave auf dem Master ein und testen Sie alle Verbindungen.</translation>
    </message>
    <message>
        <source>Does every server have its previous role, and did every test pass?</source>
        <translation>Hat jeder Server wieder seine frühere Rolle, und waren alle Tests erfolgreich?</translation>
    </message>
    <message>
        <source>Clear logs</source>
        <translation>Protokolle löschen</translation>
    </message>
    <message>
        <source>Clear the logs of {node}</source>
        <translation>Protokolle von {node} löschen</translation>
    </message>
    <message>
        <source>All service logs on {node} will be permanently deleted. Save them first. No users will be disconnected.</source>
        <translation>Alle Dienstprotokolle auf {node} werden endgültig gelöscht. Speichern Sie sie vorher. Benutzerverbindungen werden nicht getrennt.</translation>
    </message>
    <message>
        <source>Save the logs of {node}, then clear them in its administration console.</source>
        <translation>Speichern Sie die Protokolle von {node} und löschen Sie sie dann in seiner Verwaltungskonsole.</translation>
    </message>
    <message>
        <source>Are the logs of {node} cleared?</source>
        <translation>Sind die Protokolle von {node} gelöscht?</translation>
    </message>
    <message>
        <source>Run {action}</source>
        <translation>{action} ausführen</translation>
    </message>
    <message>
        <source>Run {action} on {node}</source>
        <translation>{action} auf {node} ausführen</translation>
    </message>
    <message>
        <source>Run the action {action} on {node}.</source>
        <translation>Führen Sie die Aktion {action} auf {node} aus.</translation>
    </message>
    <message>
        <source>Did {action} succeed on {node}?</source>
        <translation>War {action} auf {node} erfolgreich?</translation>
    </message>
    <message>
        <source>a list of action traits</source>
        <translation>eine Liste von Aktionsmerkmalen</translation>
    </message>
    <message>
        <source>0 to %1 seconds</source>
        <translation>0 bis %1 Sekunden</translation>
    </message>
    <message>
        <source>the name of an action</source>
        <translation>der Name einer Aktion</translation>
    </message>
    <message>
        <source>Cluster file: %1</source>
        <translation>Clusterdatei: %1</translation>
    </message>
    <message>
        <source>the id of a system definition</source>
        <translation>die ID einer Systemdefinition</translation>
    </message>
    <message>
        <source>mss, cm or generic</source>
        <translation>mss, cm oder generic</translation>
    </message>
    <message>
        <source>an object with string values</source>
        <translation>ein Objekt mit Zeichenketten als Werten</translation>
    </message>
    <message>
        <source>node id &quot;%1&quot; is empty or used twice</source>
        <translation>die Knoten-ID „%1“ ist leer oder doppelt vergeben</translation>
    </message>
    <message>
        <source>the address of node &quot;%1&quot; is not an SSH address</source>
        <translation>die Adresse des Knotens „%1“ ist keine SSH-Adresse</translation>
    </message>
    <message>
        <source>Use the form ssh://host or ssh://user@host:22, without a password</source>
        <translation>Verwenden Sie die Form ssh://host oder ssh://user@host:22, ohne Passwort</translation>
    </message>
    <message>
        <source>the address of node &quot;%1&quot; is not an HTTPS address</source>
        <translation>die Adresse des Knotens „%1“ ist keine HTTPS-Adresse</translation>
    </message>
    <message>
        <source>Use the form https://host:9443, without a user name or password</source>
        <translation>Verwenden Sie die Form https://host:9443, ohne Benutzernamen und Passwort</translation>
    </message>
    <message numerus="yes">
        <source>it lists %n nodes, but must list 1 to %1</source>
        <comment>it lists %n node, but must list 1 to %1</comment>
        <translation>
            <numerusform>sie enthält %n Knoten, erlaubt sind 1 bis %1</numerusform>
            <numerusform>sie enthält %n Knoten, erlaubt sind 1 bis %1</numerusform>
        </translation>
    </message>
    <message>
        <source>only a practice cluster may have practice settings or a credentials file</source>
        <translation>nur ein Übungscluster darf Übungseinstellungen oder eine Datei mit Zugangsdaten haben</translation>
    </message>
    <message>
        <source>Remove the field &quot;practice&quot;, or set &quot;environment&quot; to &quot;practice&quot;</source>
        <translation>Entfernen Sie das Feld „practice“ oder setzen Sie „environment“ auf „practice“</translation>
    </message>
    <message>
        <source>practice.speed must be between 1 and %1</source>
        <translation>practice.speed muss zwischen 1 und %1 liegen</translation>
    </message>
    <message>
        <source>the field &quot;%1&quot; looks like a secret</source>
        <translation>das Feld „%1“ scheint vertrauliche Daten zu enthalten</translation>
    </message>
    <message>
        <source>Remove the field. Quorate stores secrets in the system keychain</source>
        <translation>Entfernen Sie das Feld. Quorate speichert Zugangsdaten im Schlüsselbund des Systems</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>ein Name</translation>
    </message>
    <message>
        <source>one of %1</source>
        <translation>einer der Werte %1</translation>
    </message>
    <message>
        <source>production, staging, test, practice or untagged</source>
        <translation>production, staging, test, practice oder untagged</translation>
    </message>
    <message>
        <source>sshConfig is not allowed, because an SSH configuration can run commands</source>
        <translation>sshConfig ist nicht erlaubt, weil eine SSH-Konfiguration Befehle ausführen kann</translation>
    </message>
    <message>
        <source>Remove the field, and choose the configuration when you connect</source>
        <translation>Entfernen Sie das Feld und wählen Sie die Konfiguration beim Verbinden aus</translation>
    </message>
    <message>
        <source>practice.credentials refers to a file in a different folder</source>
        <translation>practice.credentials verweist auf eine Datei in einem anderen Ordner</translation>
    </message>
    <message>
        <source>Open the cluster file in the folder where the practice cluster created it</source>
        <translation>Öffnen Sie die Clusterdatei in dem Ordner, in dem der Übungscluster sie erstellt hat</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid node address</source>
        <translation>„%1“ ist keine gültige Knotenadresse</translation>
    </message>
    <message>
        <source>Remove the user name and password from the address</source>
        <translation>Entfernen Sie Benutzernamen und Passwort aus der Adresse</translation>
    </message>
    <message>
        <source>Enter host or host:port, for example gateway.example.com:9443</source>
        <translation>Geben Sie Host oder Host:Port ein, zum Beispiel gateway.example.com:9443</translation>
    </message>
    <message>
        <source>MSS appliance</source>
        <translation>MSS-Appliance</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Draining</source>
        <translation>Wird geleert</translation>
    </message>
    <message>
        <source>Drained</source>
        <translation>Geleert</translation>
    </message>
    <message>
        <source>Updating</source>
        <translation>Wird aktualisiert</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>Startet neu</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Joining</source>
        <translation>Tritt bei</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Nicht bereit</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Out of service</source>
        <translation>Außer Betrieb</translation>
    </message>
    <message>
        <source>Contact overdue</source>
        <translation>Kontakt überfällig</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Leaving</source>
        <translation>Verlässt den Cluster</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Information</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a version range</source>
        <translation>„%1“ ist kein Versionsbereich</translation>
    </message>
    <message>
        <source>Use the form &quot;&gt;=14.0.0 &lt;14.2.0&quot;</source>
        <translation>Verwenden Sie die Form „&gt;=14.0.0 &lt;14.2.0“</translation>
    </message>
    <message>
        <source>No version falls within &quot;%1&quot;</source>
        <translation>In „%1“ liegt keine Version</translation>
    </message>
    <message>
        <source>Put the lower version first</source>
        <translation>Setzen Sie die niedrigere Version an den Anfang</translation>
    </message>
    <message>
        <source>%1 is not allowed here</source>
        <translation>%1 ist hier nicht erlaubt</translation>
    </message>
    <message>
        <source>Replace it with an ordinary space</source>
        <translation>Ersetzen Sie es durch ein normales Leerzeichen</translation>
    </message>
    <message>
        <source>a Markdown code fence is not part of the file</source>
        <translation>eine Markdown-Codemarkierung gehört nicht in die Datei</translation>
    </message>
    <message>
        <source>Remove the lines with backticks</source>
        <translation>Entfernen Sie die Zeilen mit Backticks</translation>
    </message>
    <message>
        <source>JSON does not allow comments</source>
        <translation>JSON erlaubt keine Kommentare</translation>
    </message>
    <message>
        <source>Remove the comment</source>
        <translation>Entfernen Sie den Kommentar</translation>
    </message>
    <message>
        <source>JSON allows only straight double quotation marks</source>
        <translation>JSON erlaubt nur gerade doppelte Anführungszeichen</translation>
    </message>
    <message>
        <source>Replace it with &quot;</source>
        <translation>Ersetzen Sie es durch &quot;</translation>
    </message>
    <message>
        <source>JSON does not allow a trailing comma</source>
        <translation>JSON erlaubt kein abschließendes Komma</translation>
    </message>
    <message>
        <source>Remove the comma</source>
        <translation>Entfernen Sie das Komma</translation>
    </message>
    <message>
        <source>a no-break space</source>
        <translation>ein geschütztes Leerzeichen</translation>
    </message>
    <message>
        <source>an invisible character (U+%1)</source>
        <translation>ein unsichtbares Zeichen (U+%1)</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>die Datei ist leer</translation>
    </message>
    <message>
        <source>Correct the file at this position</source>
        <translation>Korrigieren Sie die Datei an dieser Stelle</translation>
    </message>
    <message>
        <source>line %1, column %2: %3</source>
        <translation>Zeile %1, Spalte %2: %3</translation>
    </message>
    <message numerus="yes">
        <source>%n licences were returned that had been checked out before the start of the log</source>
        <comment>%n licence was returned that had been checked out before the start of the log</comment>
        <translation>
            <numerusform>%n Lizenz wurde zurückgegeben, die vor Beginn des Protokolls belegt worden war</numerusform>
            <numerusform>%n Lizenzen wurden zurückgegeben, die vor Beginn des Protokolls belegt worden waren</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n sessions were ended by a restart of the licence server</source>
        <comment>%n session was ended by a restart of the licence server</comment>
        <translation>
            <numerusform>%n Sitzung wurde durch einen Neustart des Lizenzservers beendet</numerusform>
            <numerusform>%n Sitzungen wurden durch einen Neustart des Lizenzservers beendet</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a valid number of licences (1 to %2)</source>
        <translation>%1 ist keine gültige Lizenzanzahl (1 bis %2)</translation>
    </message>
    <message>
        <source>The date %1 in line %2 is ambiguous, and no other date in the file shows the format</source>
        <translation>Das Datum %1 in Zeile %2 ist mehrdeutig, und kein anderes Datum in der Datei lässt das Format erkennen</translation>
    </message>
    <message>
        <source>Specify whether the day, month or year comes first</source>
        <translation>Geben Sie an, ob Tag, Monat oder Jahr zuerst steht</translation>
    </message>
    <message>
        <source>The gzip file is damaged or incomplete</source>
        <translation>Die gzip-Datei ist beschädigt oder unvollständig</translation>
    </message>
    <message>
        <source>Copy the file again from its source</source>
        <translation>Kopieren Sie die Datei erneut von der Quelle</translation>
    </message>
    <message>
        <source>The gzip file expands to more than 4 GiB</source>
        <translation>Die gzip-Datei ist entpackt größer als 4 GiB</translation>
    </message>
    <message>
        <source>Decompress the file, then import it</source>
        <translation>Entpacken Sie die Datei und importieren Sie sie dann</translation>
    </message>
    <message>
        <source>%1 is not a FlexNet log entry</source>
        <translation>%1 ist kein FlexNet-Protokolleintrag</translation>
    </message>
    <message>
        <source>%1 does not contain a feature and a user@machine</source>
        <translation>In %1 fehlt das Feature oder Benutzer@Rechner</translation>
    </message>
    <message numerus="yes">
        <source>%n queued requests were not counted as usage or denials</source>
        <comment>%n queued request was not counted as usage or a denial</comment>
        <translation>
            <numerusform>%n Anfrage in der Warteschlange wurde weder als Nutzung noch als Ablehnung gezählt</numerusform>
            <numerusform>%n Anfragen in der Warteschlange wurden weder als Nutzung noch als Ablehnung gezählt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n unknown server messages were ignored. The first is in line %1: %2</source>
        <comment>%n unknown server message was ignored. It is in line %1: %2</comment>
        <translation>
            <numerusform>%n unbekannte Servermeldung wurde ignoriert. Sie steht in Zeile %1: %2</numerusform>
            <numerusform>%n unbekannte Servermeldungen wurden ignoriert. Die erste steht in Zeile %1: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>The date jumps ahead in line %1, so events just before it may be dated too early</source>
        <translation>Das Datum springt in Zeile %1 vor; Ereignisse kurz davor sind möglicherweise zu früh datiert</translation>
    </message>
    <message>
        <source>%1 is not a known event type</source>
        <translation>%1 ist kein bekannter Ereignistyp</translation>
    </message>
    <message>
        <source>lmstat reported an error: %1</source>
        <translation>lmstat hat einen Fehler gemeldet: %1</translation>
    </message>
    <message>
        <source>%1 is not valid lmstat output</source>
        <translation>%1 ist keine gültige lmstat-Ausgabe</translation>
    </message>
    <message>
        <source>The lmstat output has no &quot;status on&quot; line, so its date is unknown</source>
        <translation>In der lmstat-Ausgabe fehlt die Zeile „status on“, daher ist ihr Datum unbekannt</translation>
    </message>
    <message>
        <source>Import the complete output of lmstat, including its first lines</source>
        <translation>Importieren Sie die vollständige Ausgabe von lmstat einschließlich der ersten Zeilen</translation>
    </message>
    <message>
        <source>%1: reserved licences (%2) and queued requests (%3) were not counted as usage</source>
        <translation>%1: Reservierte Lizenzen (%2) und wartende Anfragen (%3) wurden nicht als Nutzung gezählt</translation>
    </message>
    <message>
        <source>In some lines it is unclear where the user name ends, so the machine name was guessed. The first is line %1</source>
        <translation>In einigen Zeilen ist unklar, wo der Benutzername endet; der Rechnername wurde daher geraten. Die erste ist Zeile %1</translation>
    </message>
    <message>
        <source>Features that the server reports as unsupported were ignored</source>
        <translation>Features, die der Server als nicht unterstützt meldet, wurden ignoriert</translation>
    </message>
    <message>
        <source>%1 has no valid start time</source>
        <translation>%1 hat keine gültige Startzeit</translation>
    </message>
    <message numerus="yes">
        <source>lmstat reports %n licences of %1 in use, but its list of users accounts for %2</source>
        <comment>lmstat reports %n licence of %1 in use, but its list of users accounts for %2</comment>
        <translation>
            <numerusform>Laut lmstat ist %n Lizenz von %1 belegt, die Benutzerliste ergibt aber %2</numerusform>
            <numerusform>Laut lmstat sind %n Lizenzen von %1 belegt, die Benutzerliste ergibt aber %2</numerusform>
        </translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Pool</source>
        <translation>Pool</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>The data has more than %1 groups</source>
        <translation>Die Daten ergeben mehr als %1 Gruppen</translation>
    </message>
    <message>
        <source>Group by a field with fewer distinct values, or select less data</source>
        <translation>Gruppieren Sie nach einem Feld mit weniger verschiedenen Werten, oder wählen Sie weniger Daten aus</translation>
    </message>
    <message>
        <source>Import a table (CSV, TSV or .xlsx), a FlexNet debug log or lmstat output. Text files can be compressed with gzip</source>
        <translation>Importieren Sie eine Tabelle (CSV, TSV oder .xlsx), ein FlexNet-Debug-Protokoll oder eine lmstat-Ausgabe. Textdateien dürfen mit gzip komprimiert sein</translation>
    </message>
    <message>
        <source>The file is an .xls or encrypted workbook, which is not supported</source>
        <translation>Die Datei ist eine .xls-Datei oder eine verschlüsselte Arbeitsmappe und wird nicht unterstützt</translation>
    </message>
    <message>
        <source>The file is in an unsupported binary format</source>
        <translation>Die Datei hat ein nicht unterstütztes Binärformat</translation>
    </message>
    <message>
        <source>The file is from the %1 licence server, which is not supported</source>
        <translation>Die Datei stammt vom Lizenzserver %1, der nicht unterstützt wird</translation>
    </message>
    <message>
        <source>The file is JSON, XML or HTML, which is not supported</source>
        <translation>Die Datei enthält JSON, XML oder HTML. Diese Formate werden nicht unterstützt</translation>
    </message>
    <message>
        <source>The file format is not recognised</source>
        <translation>Das Dateiformat wurde nicht erkannt</translation>
    </message>
    <message>
        <source>The file is empty</source>
        <translation>Die Datei ist leer</translation>
    </message>
    <message>
        <source>Export the data again. The last export may have failed</source>
        <translation>Exportieren Sie die Daten erneut. Möglicherweise ist der letzte Export fehlgeschlagen</translation>
    </message>
    <message>
        <source>No columns with session times were found</source>
        <translation>Es wurden keine Spalten mit Sitzungszeiten gefunden</translation>
    </message>
    <message>
        <source>Sheet %1: %2</source>
        <translation>Blatt %1: %2</translation>
    </message>
    <message>
        <source>Names that differ only slightly, such as &quot;%1&quot; and &quot;%2&quot;, are counted as different products</source>
        <translation>Fast gleiche Namen wie „%1“ und „%2“ werden als verschiedene Produkte gezählt</translation>
    </message>
    <message>
        <source>The log contains times but no dates</source>
        <translation>Das Protokoll enthält Uhrzeiten, aber kein Datum</translation>
    </message>
    <message>
        <source>Specify the date of its first line</source>
        <translation>Geben Sie das Datum der ersten Zeile an</translation>
    </message>
    <message>
        <source>The file has no time zone, so %1 was assumed</source>
        <translation>Die Datei enthält keine Zeitzone, daher wurde %1 angenommen</translation>
    </message>
    <message numerus="yes">
        <source>%n times fall in the hour that repeats when the clocks go back in %1. The first occurrence was used</source>
        <comment>%n time falls in the hour that repeats when the clocks go back in %1. The first occurrence was used</comment>
        <translation>
            <numerusform>%n Zeitangabe fällt in die Stunde, die bei der Zeitumstellung in %1 doppelt vorkommt. Die erste der beiden Stunden wurde verwendet</numerusform>
            <numerusform>%n Zeitangaben fallen in die Stunde, die bei der Zeitumstellung in %1 doppelt vorkommt. Die erste der beiden Stunden wurde verwendet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n dates have no time of day, so midnight was assumed</source>
        <comment>%n date has no time of day, so midnight was assumed</comment>
        <translation>
            <numerusform>%n Datumsangabe hat keine Uhrzeit, daher wurde Mitternacht angenommen</numerusform>
            <numerusform>%n Datumsangaben haben keine Uhrzeit, daher wurde Mitternacht angenommen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n names are not valid UTF-8 and were read as Windows-1252</source>
        <comment>%n name is not valid UTF-8 and was read as Windows-1252</comment>
        <translation>
            <numerusform>%n Name ist kein gültiges UTF-8 und wurde als Windows-1252 gelesen</numerusform>
            <numerusform>%n Namen sind kein gültiges UTF-8 und wurden als Windows-1252 gelesen</numerusform>
        </translation>
    </message>
    <message>
        <source>Dates were read as year, month, day, based on %1 in line %2</source>
        <translation>Datumsangaben wurden wegen %1 in Zeile %2 als Jahr, Monat, Tag gelesen</translation>
    </message>
    <message>
        <source>Dates were read as day, month, year, based on %1 in line %2</source>
        <translation>Datumsangaben wurden wegen %1 in Zeile %2 als Tag, Monat, Jahr gelesen</translation>
    </message>
    <message>
        <source>Dates were read as month, day, year, based on %1 in line %2</source>
        <translation>Datumsangaben wurden wegen %1 in Zeile %2 als Monat, Tag, Jahr gelesen</translation>
    </message>
    <message>
        <source>The row has an unclosed quote</source>
        <translation>In der Zeile fehlt ein schließendes Anführungszeichen</translation>
    </message>
    <message numerus="yes">
        <source>%n events are neither usage nor denials and were ignored</source>
        <comment>%n event is neither usage nor a denial and was ignored</comment>
        <translation>
            <numerusform>%n Ereignis ist weder Nutzung noch Ablehnung und wurde ignoriert</numerusform>
            <numerusform>%n Ereignisse sind weder Nutzung noch Ablehnung und wurden ignoriert</numerusform>
        </translation>
    </message>
    <message>
        <source>Rows without a number of licences were counted as one licence</source>
        <translation>Zeilen ohne Lizenzanzahl wurden als eine Lizenz gezählt</translation>
    </message>
    <message numerus="yes">
        <source>The row has %n columns, but the header has %1</source>
        <comment>The row has %n column, but the header has %1</comment>
        <translation>
            <numerusform>Die Zeile hat %n Spalte, die Kopfzeile aber %1</numerusform>
            <numerusform>Die Zeile hat %n Spalten, die Kopfzeile aber %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a valid time</source>
        <translation>%1 ist keine gültige Zeitangabe</translation>
    </message>
    <message>
        <source>%1 is outside the years 1980 to 2099</source>
        <translation>%1 liegt nicht in den Jahren 1980 bis 2099</translation>
    </message>
    <message>
        <source>%1 is not a valid duration</source>
        <translation>%1 ist keine gültige Dauer</translation>
    </message>
    <message>
        <source>The end (%1) is before the start (%2)</source>
        <translation>Das Ende (%1) liegt vor dem Beginn (%2)</translation>
    </message>
    <message>
        <source>The %1 column was skipped</source>
        <translation>Die Spalte %1 wurde übersprungen</translation>
    </message>
    <message>
        <source>These columns were skipped: %1</source>
        <translation>Diese Spalten wurden übersprungen: %1</translation>
    </message>
    <message>
        <source>The %1 column was read as the number of licences</source>
        <translation>Die Spalte %1 wurde als Lizenzanzahl gelesen</translation>
    </message>
    <message>
        <source>The columns were mapped as in the last file with this header: %1</source>
        <translation>Die Spalten wurden wie bei der letzten Datei mit dieser Kopfzeile zugeordnet: %1</translation>
    </message>
    <message>
        <source>The table has no column named &quot;%1&quot;</source>
        <translation>Die Tabelle hat keine Spalte namens „%1“</translation>
    </message>
    <message>
        <source>Use one of its columns: %1</source>
        <translation>Verwenden Sie eine der vorhandenen Spalten: %1</translation>
    </message>
    <message>
        <source>No columns for the start and end of sessions were found. The file has these columns: %1</source>
        <translation>Es wurden keine Spalten für Beginn und Ende der Sitzungen gefunden. Die Datei hat diese Spalten: %1</translation>
    </message>
    <message>
        <source>Specify which columns contain the start and the end</source>
        <translation>Geben Sie an, welche Spalten Beginn und Ende enthalten</translation>
    </message>
    <message>
        <source>The encoding &quot;%1&quot; is not known</source>
        <translation>Die Zeichenkodierung „%1“ ist unbekannt</translation>
    </message>
    <message>
        <source>Use a name such as UTF-8, UTF-16, windows-1252 or windows-1251</source>
        <translation>Verwenden Sie einen Namen wie UTF-8, UTF-16, windows-1252 oder windows-1251</translation>
    </message>
    <message>
        <source>Cannot read the whole file: %1</source>
        <translation>Die Datei kann nicht vollständig gelesen werden: %1</translation>
    </message>
    <message>
        <source>Line %1 is longer than the limit of 1 MiB</source>
        <translation>Zeile %1 überschreitet die Höchstlänge von 1 MiB</translation>
    </message>
    <message>
        <source>Check that this is the correct file and that it contains line breaks</source>
        <translation>Prüfen Sie, ob es die richtige Datei ist und ob sie Zeilenumbrüche enthält</translation>
    </message>
    <message>
        <source>The workbook is damaged or incomplete</source>
        <translation>Die Arbeitsmappe ist beschädigt oder unvollständig</translation>
    </message>
    <message>
        <source>Save the workbook again, or save it as CSV</source>
        <translation>Speichern Sie die Arbeitsmappe erneut oder als CSV</translation>
    </message>
    <message>
        <source>The workbook exceeds the limit of 128 MiB of text or 256 sheets</source>
        <translation>Die Arbeitsmappe überschreitet die Grenze von 128 MiB Text oder 256 Blättern</translation>
    </message>
    <message>
        <source>Save each sheet as CSV</source>
        <translation>Speichern Sie jedes Blatt als CSV</translation>
    </message>
    <message>
        <source>The file is a ZIP archive, but not an .xlsx workbook</source>
        <translation>Die Datei ist ein ZIP-Archiv, aber keine .xlsx-Arbeitsmappe</translation>
    </message>
    <message>
        <source>Extract the archive, or save the spreadsheet as .xlsx or CSV</source>
        <translation>Entpacken Sie das Archiv, oder speichern Sie die Tabelle als .xlsx oder CSV</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid period</source>
        <translation>„%1“ ist kein gültiges Intervall</translation>
    </message>
    <message>
        <source>Use hour, day, week or month</source>
        <translation>Verwenden Sie hour, day, week oder month</translation>
    </message>
    <message>
        <source>The time zone &quot;%1&quot; is not known</source>
        <translation>Die Zeitzone „%1“ ist unbekannt</translation>
    </message>
    <message>
        <source>Use a name such as Europe/Berlin, UTC or UTC+01:00</source>
        <translation>Verwenden Sie einen Namen wie Europe/Berlin, UTC oder UTC+01:00</translation>
    </message>
    <message>
        <source>The server rejected the client certificate or requires one: %1</source>
        <translation>Der Server hat das Clientzertifikat abgelehnt oder verlangt eines: %1</translation>
    </message>
    <message>
        <source>Use a client certificate issued by a CA that the server trusts</source>
        <translation>Verwenden Sie ein Clientzertifikat einer CA, der der Server vertraut</translation>
    </message>
    <message>
        <source>The TLS handshake failed: %1</source>
        <translation>Der TLS-Handshake ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Check that this is the HTTPS port of the node</source>
        <translation>Prüfen Sie, ob dies der HTTPS-Port des Knotens ist</translation>
    </message>
    <message>
        <source>Check that the proxy or SSH tunnel is running and that its address is correct</source>
        <translation>Prüfen Sie, ob der Proxy oder SSH-Tunnel läuft und seine Adresse stimmt</translation>
    </message>
    <message>
        <source>The proxy %1 refused the connection</source>
        <translation>Der Proxy %1 hat die Verbindung abgelehnt</translation>
    </message>
    <message>
        <source>The proxy %1 cannot be reached: %2</source>
        <translation>Der Proxy %1 ist nicht erreichbar: %2</translation>
    </message>
    <message>
        <source>The node refused the connection</source>
        <translation>Der Knoten hat die Verbindung abgelehnt</translation>
    </message>
    <message>
        <source>Check that the node is running and that the port is correct</source>
        <translation>Prüfen Sie, ob der Knoten läuft und der Port stimmt</translation>
    </message>
    <message>
        <source>The certificate of the proxy %1 is not trusted</source>
        <translation>Das Zertifikat des Proxys %1 ist nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>The certificate must cover the proxy&apos;s name and be issued by a CA that is trusted for the server</source>
        <translation>Das Zertifikat muss den Namen des Proxys abdecken und von einer CA stammen, die für den Server als vertrauenswürdig gilt</translation>
    </message>
    <message>
        <source>The proxy %1 responded with status %2</source>
        <translation>Der Proxy %1 hat mit Status %2 geantwortet</translation>
    </message>
    <message>
        <source>Check the proxy&apos;s address, user name and password</source>
        <translation>Prüfen Sie Adresse, Benutzername und Passwort des Proxys</translation>
    </message>
    <message>
        <source>The connection timed out after %1 s</source>
        <translation>Das Zeitlimit von %1 s für den Verbindungsaufbau wurde überschritten</translation>
    </message>
    <message>
        <source>The host name of the node cannot be resolved</source>
        <translation>Der Hostname des Knotens kann nicht aufgelöst werden</translation>
    </message>
    <message>
        <source>Check the address and your DNS settings</source>
        <translation>Prüfen Sie die Adresse und Ihre DNS-Einstellungen</translation>
    </message>
    <message>
        <source>The host name of the proxy %1 cannot be resolved</source>
        <translation>Der Hostname des Proxys %1 kann nicht aufgelöst werden</translation>
    </message>
    <message>
        <source>The proxy %1 could not connect to the node: %2</source>
        <translation>Der Proxy %1 konnte keine Verbindung zum Knoten herstellen: %2</translation>
    </message>
    <message>
        <source>Check that the node is running and reachable from the proxy</source>
        <translation>Prüfen Sie, ob der Knoten läuft und vom Proxy aus erreichbar ist</translation>
    </message>
    <message>
        <source>The response is not valid HTTP</source>
        <translation>Die Antwort ist kein gültiges HTTP</translation>
    </message>
    <message>
        <source>The connection was closed before the response was complete</source>
        <translation>Die Verbindung wurde geschlossen, bevor die Antwort vollständig war</translation>
    </message>
    <message>
        <source>%1 (through the proxy %2)</source>
        <translation>%1 (über den Proxy %2)</translation>
    </message>
    <message>
        <source>Check the proxy and the node behind it</source>
        <translation>Prüfen Sie den Proxy und den Knoten dahinter</translation>
    </message>
    <message>
        <source>The response header is larger than %1 bytes</source>
        <translation>Der Header der Antwort ist größer als %1 Byte</translation>
    </message>
    <message>
        <source>Check that the node is running and not overloaded</source>
        <translation>Prüfen Sie, ob der Knoten läuft und nicht überlastet ist</translation>
    </message>
    <message>
        <source>The request was not sent, because the token contains a line break or another control character</source>
        <translation>Die Anfrage wurde nicht gesendet, weil das Token einen Zeilenumbruch oder ein anderes Steuerzeichen enthält</translation>
    </message>
    <message>
        <source>The request was not sent, because the header %1 contains a line break or another control character</source>
        <translation>Die Anfrage wurde nicht gesendet, weil der Header %1 einen Zeilenumbruch oder ein anderes Steuerzeichen enthält</translation>
    </message>
    <message>
        <source>Enter the token as a single line, with nothing before or after it</source>
        <translation>Geben Sie das Token als einzelne Zeile ohne Zeichen davor oder danach ein</translation>
    </message>
    <message>
        <source>Correct the value that is sent in this header</source>
        <translation>Korrigieren Sie den Wert, der in diesem Header gesendet wird</translation>
    </message>
    <message>
        <source>Certificates cannot be verified, because libcurl on this computer does not use OpenSSL</source>
        <translation>Zertifikate können nicht verifiziert werden, weil libcurl auf diesem Computer nicht OpenSSL verwendet</translation>
    </message>
    <message>
        <source>Install a libcurl that is built with OpenSSL</source>
        <translation>Installieren Sie ein mit OpenSSL erstelltes libcurl</translation>
    </message>
    <message>
        <source>%1 has changed since it was verified: its size is %2 bytes instead of %3</source>
        <translation>%1 hat sich seit der Prüfung geändert: Die Größe beträgt %2 statt %3 Byte</translation>
    </message>
    <message>
        <source>Choose the package again</source>
        <translation>Wählen Sie das Paket erneut aus</translation>
    </message>
    <message>
        <source>The TLS connection timed out</source>
        <translation>Das Zeitlimit für die TLS-Verbindung wurde überschritten</translation>
    </message>
    <message>
        <source>Check the port, or enable TLS on the server</source>
        <translation>Prüfen Sie den Port oder aktivieren Sie TLS auf dem Server</translation>
    </message>
    <message>
        <source>The server closed the connection during the TLS handshake</source>
        <translation>Der Server hat die Verbindung während des TLS-Handshakes geschlossen</translation>
    </message>
    <message>
        <source>Check the address and the port</source>
        <translation>Prüfen Sie die Adresse und den Port</translation>
    </message>
    <message>
        <source>The request was interrupted, because this computer was asleep or Quorate was suspended</source>
        <translation>Die Anfrage wurde unterbrochen, weil dieser Computer im Ruhezustand oder Quorate angehalten war</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>The server responded with status %1</source>
        <translation>Der Server hat mit Status %1 geantwortet</translation>
    </message>
    <message>
        <source>The server sent a redirect, which is not allowed</source>
        <translation>Der Server hat eine Weiterleitung gesendet, was nicht zulässig ist</translation>
    </message>
    <message>
        <source>Enter the direct address of the node</source>
        <translation>Geben Sie die direkte Adresse des Knotens ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an HTTPS address</source>
        <translation>„%1“ ist keine HTTPS-Adresse</translation>
    </message>
    <message>
        <source>Use the format https://host:port</source>
        <translation>Verwenden Sie das Format https://host:port</translation>
    </message>
    <message>
        <source>The HTTP method is not valid</source>
        <translation>Die HTTP-Methode ist ungültig</translation>
    </message>
    <message>
        <source>No complete response within %1 s</source>
        <translation>Keine vollständige Antwort innerhalb von %1 s</translation>
    </message>
    <message>
        <source>No data was received for %1 s</source>
        <translation>%1 s lang wurden keine Daten empfangen</translation>
    </message>
    <message>
        <source>The request could not be created</source>
        <translation>Die Anfrage konnte nicht erstellt werden</translation>
    </message>
    <message>
        <source>The server keeps sending data instead of starting TLS</source>
        <translation>Der Server sendet weiter Daten, statt TLS zu starten</translation>
    </message>
    <message>
        <source>TLS is disabled on this PostgreSQL server</source>
        <translation>Auf diesem PostgreSQL-Server ist TLS deaktiviert</translation>
    </message>
    <message>
        <source>The server did not send a valid PostgreSQL response</source>
        <translation>Der Server hat keine gültige PostgreSQL-Antwort gesendet</translation>
    </message>
    <message>
        <source>The mail server refused the request: %1</source>
        <translation>Der Mailserver hat die Anfrage abgelehnt: %1</translation>
    </message>
    <message>
        <source>This mail server does not support STARTTLS</source>
        <translation>Dieser Mailserver unterstützt STARTTLS nicht</translation>
    </message>
    <message>
        <source>The server did not send a valid LDAP response</source>
        <translation>Der Server hat keine gültige LDAP-Antwort gesendet</translation>
    </message>
    <message>
        <source>This LDAP server refused to start TLS (result code %1)</source>
        <translation>Dieser LDAP-Server hat den Start von TLS abgelehnt (Ergebniscode %1)</translation>
    </message>
    <message>
        <source>The certificate of %1 expired on %2</source>
        <translation>Das Zertifikat von %1 ist am %2 abgelaufen</translation>
    </message>
    <message>
        <source>Renew the certificate on the node</source>
        <translation>Erneuern Sie das Zertifikat auf dem Knoten</translation>
    </message>
    <message>
        <source>The certificate of %1 is not valid until %2</source>
        <translation>Das Zertifikat von %1 ist erst ab %2 gültig</translation>
    </message>
    <message>
        <source>Check the clocks of the node and of this computer</source>
        <translation>Prüfen Sie die Uhren des Knotens und dieses Computers</translation>
    </message>
    <message>
        <source>The certificate of %1 has changed since you trusted it</source>
        <translation>Das Zertifikat von %1 hat sich geändert, seit Sie es akzeptiert haben</translation>
    </message>
    <message>
        <source>Compare its fingerprint with the one on the node before you trust it</source>
        <translation>Vergleichen Sie den Fingerabdruck mit dem auf dem Knoten, bevor Sie dem Zertifikat vertrauen</translation>
    </message>
    <message>
        <source>Expired %1 ago</source>
        <translation>Vor %1 abgelaufen</translation>
    </message>
    <message>
        <source>Becomes valid in %1</source>
        <translation>Gültig in %1</translation>
    </message>
    <message>
        <source>Not valid for %1</source>
        <translation>Nicht gültig für %1</translation>
    </message>
    <message>
        <source>%1 did not present a readable certificate</source>
        <translation>%1 hat kein lesbares Zertifikat vorgelegt</translation>
    </message>
    <message>
        <source>Check the TLS settings of the node</source>
        <translation>Prüfen Sie die TLS-Einstellungen des Knotens</translation>
    </message>
    <message>
        <source>The certificate of %1 is invalid: %2</source>
        <translation>Das Zertifikat von %1 ist ungültig: %2</translation>
    </message>
    <message>
        <source>The certificate of %1 was not issued by a trusted CA</source>
        <translation>Das Zertifikat von %1 stammt nicht von einer vertrauenswürdigen CA</translation>
    </message>
    <message>
        <source>Compare its fingerprint with the one on the node before you trust it, or add its CA to the cluster file</source>
        <translation>Vergleichen Sie den Fingerabdruck mit dem auf dem Knoten, bevor Sie dem Zertifikat vertrauen, oder tragen Sie die CA in die Clusterdatei ein</translation>
    </message>
    <message>
        <source>The certificate of %1 is only valid for %2</source>
        <translation>Das Zertifikat von %1 gilt nur für %2</translation>
    </message>
    <message>
        <source>Connect using a name in the certificate, or replace the certificate</source>
        <translation>Verbinden Sie sich über einen Namen aus dem Zertifikat oder ersetzen Sie das Zertifikat</translation>
    </message>
    <message>
        <source>A certificate in the chain of %1 has expired or is not yet valid</source>
        <translation>Ein Zertifikat in der Kette von %1 ist abgelaufen oder noch nicht gültig</translation>
    </message>
    <message>
        <source>Renew the chain on the node</source>
        <translation>Erneuern Sie die Kette auf dem Knoten</translation>
    </message>
    <message>
        <source>The upload could not be started</source>
        <translation>Der Upload konnte nicht gestartet werden</translation>
    </message>
    <message>
        <source>The upload location points to a different server</source>
        <translation>Die Upload-Adresse verweist auf einen anderen Server</translation>
    </message>
    <message>
        <source>The package file can no longer be read completely</source>
        <translation>Die Paketdatei kann nicht mehr vollständig gelesen werden</translation>
    </message>
    <message>
        <source>The server created an upload but did not return a location on the same server</source>
        <translation>Der Server hat einen Upload angelegt, aber keine Adresse auf demselben Server zurückgegeben</translation>
    </message>
    <message>
        <source>The server did not return a valid Upload-Offset</source>
        <translation>Der Server hat keinen gültigen Upload-Offset zurückgegeben</translation>
    </message>
    <message>
        <source>The server accepted only part of the data</source>
        <translation>Der Server hat nur einen Teil der Daten angenommen</translation>
    </message>
    <message>
        <source>The server did not finish verifying the file within %1</source>
        <translation>Der Server hat die Prüfung der Datei nicht innerhalb von %1 abgeschlossen</translation>
    </message>
    <message>
        <source>The upload made no progress for %1</source>
        <translation>Der Upload hat %1 lang keinen Fortschritt gemacht</translation>
    </message>
    <message>
        <source>Try again. The upload will resume where it stopped</source>
        <translation>Versuchen Sie es erneut. Der Upload wird an derselben Stelle fortgesetzt</translation>
    </message>
    <message>
        <source>The host name %1 cannot be resolved</source>
        <translation>Der Hostname %1 kann nicht aufgelöst werden</translation>
    </message>
    <message>
        <source>Check the name, or enter the IP address</source>
        <translation>Prüfen Sie den Namen oder geben Sie die IP-Adresse ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid endpoint</source>
        <translation>„%1“ ist kein gültiger Endpunkt</translation>
    </message>
    <message>
        <source>Enter HOST:PORT, or a URL that starts with https://, postgresql://, smtp:// or ldap://</source>
        <translation>Geben Sie HOST:PORT oder eine URL ein, die mit https://, postgresql://, smtp:// oder ldap:// beginnt</translation>
    </message>
    <message>
        <source>The DNS lookup for %1 timed out</source>
        <translation>Das Zeitlimit für die DNS-Abfrage von %1 wurde überschritten</translation>
    </message>
    <message>
        <source>Check your DNS server</source>
        <translation>Prüfen Sie Ihren DNS-Server</translation>
    </message>
    <message>
        <source>Download the vendor&apos;s current key and signature</source>
        <translation>Laden Sie den aktuellen Schlüssel und die Signatur des Herstellers herunter</translation>
    </message>
    <message>
        <source>The signature %1 does not match its file</source>
        <translation>Die Signatur %1 passt nicht zu ihrer Datei</translation>
    </message>
    <message>
        <source>Download the file and its signature again</source>
        <translation>Laden Sie die Datei und ihre Signatur erneut herunter</translation>
    </message>
    <message>
        <source>The key that created the signature %1 has been revoked</source>
        <translation>Der Schlüssel, mit dem die Signatur %1 erstellt wurde, ist widerrufen</translation>
    </message>
    <message>
        <source>The signature %1 or its key has expired</source>
        <translation>Die Signatur %1 oder ihr Schlüssel ist abgelaufen</translation>
    </message>
    <message>
        <source>The signature %1 was created with key %2, which is not in the keyring</source>
        <translation>Die Signatur %1 wurde mit dem Schlüssel %2 erstellt, der nicht im Schlüsselbund enthalten ist</translation>
    </message>
    <message>
        <source>Cannot create a temporary folder: %1</source>
        <translation>Ein temporärer Ordner kann nicht erstellt werden: %1</translation>
    </message>
    <message>
        <source>The signature %1 cannot be verified because gpgv was not found</source>
        <translation>Die Signatur %1 kann nicht verifiziert werden, da gpgv nicht gefunden wurde</translation>
    </message>
    <message>
        <source>Install GnuPG, or verify the file by its SHA-256 instead</source>
        <translation>Installieren Sie GnuPG, oder verifizieren Sie die Datei mit ihrer SHA-256-Prüfsumme</translation>
    </message>
    <message>
        <source>gpgv did not accept %1 as a detached PGP signature</source>
        <translation>gpgv hat %1 nicht als abgetrennte PGP-Signatur akzeptiert</translation>
    </message>
    <message>
        <source>The package manifest is invalid: %1</source>
        <translation>Das Paketmanifest ist ungültig: %1</translation>
    </message>
    <message>
        <source>Download the package again. If the problem persists, contact its publisher</source>
        <translation>Laden Sie das Paket erneut herunter. Wenn das Problem weiterhin besteht, wenden Sie sich an den Herausgeber</translation>
    </message>
    <message>
        <source>version ranges such as &quot;&gt;=14.0.0 &lt;14.2.0&quot;</source>
        <translation>Versionsbereiche wie &quot;&gt;=14.0.0 &lt;14.2.0&quot;</translation>
    </message>
    <message>
        <source>1 to %1 version ranges</source>
        <translation>1 bis %1 Versionsbereiche</translation>
    </message>
    <message>
        <source>lowercase letters, digits and hyphens</source>
        <translation>Kleinbuchstaben, Ziffern und Bindestriche</translation>
    </message>
    <message>
        <source>a version such as 14.2.0</source>
        <translation>eine Version wie 14.2.0</translation>
    </message>
    <message>
        <source>a number of bytes</source>
        <translation>eine Anzahl von Bytes</translation>
    </message>
    <message>
        <source>The package file is incomplete: it ends inside its manifest</source>
        <translation>Die Paketdatei ist unvollständig: Sie endet innerhalb des Manifests</translation>
    </message>
    <message>
        <source>Download the file again</source>
        <translation>Laden Sie die Datei erneut herunter</translation>
    </message>
    <message>
        <source>Choose the package file itself, not an archive or a signature</source>
        <translation>Wählen Sie die Paketdatei selbst, kein Archiv und keine Signatur</translation>
    </message>
    <message>
        <source>The file is not a package</source>
        <translation>Die Datei ist kein Paket</translation>
    </message>
    <message>
        <source>The package manifest has an invalid length of %1 bytes (maximum %2)</source>
        <translation>Das Paketmanifest hat eine ungültige Länge von %1 Bytes (höchstens %2)</translation>
    </message>
    <message>
        <source>Check that the file exists, that you have permission to read it, and that its disk is connected</source>
        <translation>Prüfen Sie, ob die Datei existiert, ob Sie Leserechte haben und ob der Datenträger angeschlossen ist</translation>
    </message>
    <message>
        <source>Reading the package was cancelled</source>
        <translation>Das Lesen des Pakets wurde abgebrochen</translation>
    </message>
    <message>
        <source>The package has no signature: %1 is missing</source>
        <translation>Das Paket hat keine Signatur: %1 fehlt</translation>
    </message>
    <message>
        <source>Put the publisher&apos;s .p7s file in the same folder as the package</source>
        <translation>Legen Sie die .p7s-Datei des Herausgebers im selben Ordner wie das Paket ab</translation>
    </message>
    <message>
        <source>The package file is incomplete: it has %1 of %2 bytes</source>
        <translation>Die Paketdatei ist unvollständig: Sie enthält %1 von %2 Bytes</translation>
    </message>
    <message numerus="yes">
        <source>The package manifest is invalid: the file is %n bytes longer than payloadSizeBytes allows</source>
        <comment>The package manifest is invalid: the file is %n byte longer than payloadSizeBytes allows</comment>
        <translation>
            <numerusform>Das Paketmanifest ist ungültig: Die Datei ist %n Byte länger als in payloadSizeBytes angegeben</numerusform>
            <numerusform>Das Paketmanifest ist ungültig: Die Datei ist %n Bytes länger als in payloadSizeBytes angegeben</numerusform>
        </translation>
    </message>
    <message>
        <source>The package cannot be read: %1</source>
        <translation>Das Paket kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>The file %1 does not exist</source>
        <translation>Die Datei %1 existiert nicht</translation>
    </message>
    <message>
        <source>%1 has changed since it was verified: %2</source>
        <translation>%1 wurde seit der Verifizierung geändert: %2</translation>
    </message>
    <message>
        <source>Download the package again, or create a new plan with the current file</source>
        <translation>Laden Sie das Paket erneut herunter oder erstellen Sie einen neuen Plan mit der aktuellen Datei</translation>
    </message>
    <message>
        <source>its size in bytes is %1 instead of %2</source>
        <translation>Die Größe in Bytes beträgt %1 statt %2</translation>
    </message>
    <message>
        <source>its SHA-256 is different</source>
        <translation>Die SHA-256-Prüfsumme weicht ab</translation>
    </message>
    <message>
        <source>Download the package and its signature from the publisher again</source>
        <translation>Laden Sie das Paket und seine Signatur erneut beim Herausgeber herunter</translation>
    </message>
    <message>
        <source>The certificate of a trusted publisher cannot be read</source>
        <translation>Das Zertifikat eines vertrauenswürdigen Herausgebers kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>Add the publisher&apos;s certificate again in PEM format</source>
        <translation>Fügen Sie das Zertifikat des Herausgebers erneut im PEM-Format hinzu</translation>
    </message>
    <message>
        <source>The certificate that signed the package is not valid yet: %1</source>
        <translation>Das Zertifikat, mit dem das Paket signiert wurde, ist noch nicht gültig: %1</translation>
    </message>
    <message>
        <source>The certificate that signed the package has expired: %1</source>
        <translation>Das Zertifikat, mit dem das Paket signiert wurde, ist abgelaufen: %1</translation>
    </message>
    <message>
        <source>Check this computer&apos;s clock. If it is correct, ask the publisher for a package signed with a valid certificate</source>
        <translation>Prüfen Sie die Uhr dieses Computers. Wenn sie stimmt, fordern Sie beim Herausgeber ein Paket an, das mit einem gültigen Zertifikat signiert ist</translation>
    </message>
    <message>
        <source>The package&apos;s signer has no name and is not trusted for this cluster (%1)</source>
        <translation>Der Unterzeichner des Pakets hat keinen Namen und ist für diesen Cluster nicht vertrauenswürdig (%1)</translation>
    </message>
    <message>
        <source>The package is signed by %1, which is not a trusted publisher for this cluster (%2)</source>
        <translation>Das Paket wurde von %1 signiert. Dieser Herausgeber ist für diesen Cluster nicht vertrauenswürdig (%2)</translation>
    </message>
    <message>
        <source>Use a package from the cluster&apos;s publisher. Trust another publisher only after you have verified its identity</source>
        <translation>Verwenden Sie ein Paket vom Herausgeber des Clusters. Vertrauen Sie einem anderen Herausgeber erst, wenn Sie seine Identität geprüft haben</translation>
    </message>
    <message>
        <source>The signature file is not a CMS signature (DER)</source>
        <translation>Die Signaturdatei ist keine CMS-Signatur (DER)</translation>
    </message>
    <message>
        <source>The signature file must contain exactly one signature, but contains %1</source>
        <translation>Die Signaturdatei muss genau eine Signatur enthalten, enthält aber %1</translation>
    </message>
    <message>
        <source>The signature is not detached from its content</source>
        <translation>Die Signatur ist nicht von ihrem Inhalt getrennt</translation>
    </message>
    <message>
        <source>The signature uses an unsupported digest algorithm (expected SHA-256)</source>
        <translation>Die Signatur verwendet einen nicht unterstützten Hashalgorithmus (erwartet: SHA-256)</translation>
    </message>
    <message>
        <source>The signature has no signed digest of its content</source>
        <translation>Die Signatur enthält keine signierte Prüfsumme ihres Inhalts</translation>
    </message>
    <message>
        <source>The signature does not contain the signer&apos;s certificate</source>
        <translation>Die Signatur enthält das Zertifikat des Unterzeichners nicht</translation>
    </message>
    <message>
        <source>The signature does not match the certificate that it contains, so it has been modified</source>
        <translation>Die Signatur passt nicht zum enthaltenen Zertifikat und wurde daher verändert</translation>
    </message>
    <message>
        <source>The package does not match its signature. Either it has been modified, or the signature belongs to another file</source>
        <translation>Das Paket passt nicht zu seiner Signatur. Entweder wurde es verändert, oder die Signatur gehört zu einer anderen Datei</translation>
    </message>
    <message>
        <source>its certificate is not valid for signing</source>
        <translation>das Zertifikat ist nicht zum Signieren zugelassen</translation>
    </message>
    <message>
        <source>%1 contains no PGP public keys or PEM certificates</source>
        <translation>%1 enthält weder öffentliche PGP-Schlüssel noch PEM-Zertifikate</translation>
    </message>
    <message>
        <source>Use the key file that the vendor publishes, or the output of gpg --export</source>
        <translation>Verwenden Sie die Schlüsseldatei des Herstellers oder die Ausgabe von gpg --export</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a SHA-256 checksum</source>
        <translation>„%1“ ist keine SHA-256-Prüfsumme</translation>
    </message>
    <message>
        <source>Copy all 64 hexadecimal digits from the vendor&apos;s download page</source>
        <translation>Kopieren Sie alle 64 Hexadezimalziffern von der Downloadseite des Herstellers</translation>
    </message>
    <message>
        <source>No package file is selected</source>
        <translation>Es ist keine Paketdatei ausgewählt</translation>
    </message>
    <message>
        <source>The file name &quot;%1&quot; cannot be used on the nodes</source>
        <translation>Der Dateiname „%1“ kann auf den Knoten nicht verwendet werden</translation>
    </message>
    <message>
        <source>Rename the file. Its name must not start with a dot or a dash, or contain a backslash or a control character</source>
        <translation>Benennen Sie die Datei um. Ihr Name darf nicht mit Punkt oder Bindestrich beginnen und keinen Backslash und kein Steuerzeichen enthalten</translation>
    </message>
    <message>
        <source>The package has more than one file named %1</source>
        <translation>Das Paket enthält mehrere Dateien namens %1</translation>
    </message>
    <message>
        <source>List each file once</source>
        <translation>Geben Sie jede Datei nur einmal an</translation>
    </message>
    <message>
        <source>%1 is empty</source>
        <translation>%1 ist leer</translation>
    </message>
    <message>
        <source>CMS signature of %1</source>
        <translation>CMS-Signatur von %1</translation>
    </message>
    <message>
        <source>PGP signature of %1</source>
        <translation>PGP-Signatur von %1</translation>
    </message>
    <message>
        <source>SHA-256 checksum</source>
        <translation>SHA-256-Prüfsumme</translation>
    </message>
    <message>
        <source>The SHA-256 %1 does not match any of the files</source>
        <translation>Die SHA-256-Prüfsumme %1 passt zu keiner der Dateien</translation>
    </message>
    <message>
        <source>Add the missing file, or remove this checksum</source>
        <translation>Fügen Sie die fehlende Datei hinzu oder entfernen Sie diese Prüfsumme</translation>
    </message>
    <message>
        <source>The SHA-256 does not match: expected %1, but found %2</source>
        <translation>Die SHA-256-Prüfsumme stimmt nicht überein. Erwartet: %1, gefunden: %2</translation>
    </message>
    <message>
        <source>Check that the checksum belongs to this file. If it does, download the file again</source>
        <translation>Prüfen Sie, ob die Prüfsumme zu dieser Datei gehört. Wenn ja, laden Sie die Datei erneut herunter</translation>
    </message>
    <message>
        <source>The output exceeds 1 MiB</source>
        <translation>Die Ausgabe überschreitet 1 MiB</translation>
    </message>
    <message>
        <source>The output of the jq program is not valid: %1</source>
        <translation>Die Ausgabe des jq-Programms ist ungültig: %1</translation>
    </message>
    <message>
        <source>Test the definition against this host to see the raw responses</source>
        <translation>Testen Sie die Definition mit diesem Host, um die unverarbeiteten Antworten zu sehen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a known field. The fields are %2</source>
        <translation>„%1“ ist kein bekanntes Feld. Gültige Felder: %2</translation>
    </message>
    <message>
        <source>at most %1 booleans, numbers or strings</source>
        <translation>höchstens %1 Wahrheitswerte, Zahlen oder Zeichenfolgen</translation>
    </message>
    <message>
        <source>a version such as 3.5.16, because the node is ready</source>
        <translation>eine Version wie 3.5.16, weil der Knoten bereit ist</translation>
    </message>
    <message>
        <source>1 to %1, or null if unknown</source>
        <translation>1 bis %1, oder null, wenn unbekannt</translation>
    </message>
    <message>
        <source>The system definition has no action &quot;%1&quot;</source>
        <translation>Die Systemdefinition hat keine Aktion „%1“</translation>
    </message>
    <message>
        <source>Add the action to the definition, or perform it manually on the node</source>
        <translation>Ergänzen Sie die Aktion in der Definition, oder führen Sie sie manuell auf dem Knoten aus</translation>
    </message>
    <message>
        <source>There was no response, and no check confirms that the action completed: %1</source>
        <translation>Es kam keine Antwort, und keine Prüfung bestätigt den Abschluss der Aktion: %1</translation>
    </message>
    <message>
        <source>The command exited with status %1</source>
        <translation>Der Befehl wurde mit Status %1 beendet</translation>
    </message>
    <message>
        <source>The node has no record of this job</source>
        <translation>Dieser Auftrag ist auf dem Knoten nicht verzeichnet</translation>
    </message>
    <message>
        <source>Confirmed by the action&apos;s check</source>
        <translation>Durch die Prüfung der Aktion bestätigt</translation>
    </message>
    <message>
        <source>Quorate was interrupted, and no check confirms that the action completed</source>
        <translation>Quorate wurde unterbrochen, und keine Prüfung bestätigt den Abschluss der Aktion</translation>
    </message>
    <message>
        <source>The SHA-256 checksum of the downloaded file %1 does not match</source>
        <translation>Die SHA-256-Prüfsumme der heruntergeladenen Datei %1 stimmt nicht</translation>
    </message>
    <message>
        <source>host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid backup name</source>
        <translation>„%1“ ist kein gültiger Name für eine Sicherung</translation>
    </message>
    <message>
        <source>Cannot delete %1 from %2: %3</source>
        <translation>%1 kann auf %2 nicht gelöscht werden: %3</translation>
    </message>
    <message>
        <source>Quorate cannot replace certificates on this system</source>
        <translation>Quorate kann auf diesem System keine Zertifikate ersetzen</translation>
    </message>
    <message>
        <source>Replace them manually on the nodes</source>
        <translation>Ersetzen Sie sie manuell auf den Knoten</translation>
    </message>
    <message>
        <source>%1, port %2</source>
        <translation>%1, Port %2</translation>
    </message>
    <message>
        <source>users who connect to %1 directly</source>
        <translation>Benutzer, die sich direkt mit %1 verbinden</translation>
    </message>
    <message>
        <source>The certificate is sent to one node at a time. The nodes do not support a dry run</source>
        <translation>Das Zertifikat wird nacheinander an die Knoten gesendet. Die Knoten unterstützen keinen Probelauf</translation>
    </message>
    <message>
        <source>The current key cannot be read from the nodes. Keep your own copy in case you need to roll back</source>
        <translation>Der aktuelle Schlüssel kann nicht von den Knoten gelesen werden. Bewahren Sie eine eigene Kopie auf, falls Sie zurücksetzen müssen</translation>
    </message>
    <message>
        <source>If the current certificate is pinned, reconnect afterwards to accept the new one</source>
        <translation>Wenn das aktuelle Zertifikat fest hinterlegt ist, verbinden Sie den Cluster danach erneut, um das neue zu akzeptieren</translation>
    </message>
    <message>
        <source>%1 has held the maintenance lease for %2 (%3)</source>
        <translation>%1 hält die Wartungssperre seit %2 (%3)</translation>
    </message>
    <message>
        <source>Wait until it is released. It expires in %1 unless it is renewed</source>
        <translation>Warten Sie, bis sie freigegeben wird. Ohne Verlängerung läuft sie in %1 ab</translation>
    </message>
    <message>
        <source>The maintenance lease expired on the node, so nothing was started</source>
        <translation>Die Wartungssperre ist auf dem Knoten abgelaufen, daher wurde nichts gestartet</translation>
    </message>
    <message>
        <source>Repeat the action</source>
        <translation>Wiederholen Sie die Aktion</translation>
    </message>
    <message>
        <source>The maintenance lease cannot be saved on any node: %1</source>
        <translation>Die Wartungssperre kann auf keinem Knoten gespeichert werden: %1</translation>
    </message>
    <message>
        <source>Check the free disk space and the permissions on the nodes</source>
        <translation>Prüfen Sie den freien Speicherplatz und die Berechtigungen auf den Knoten</translation>
    </message>
    <message>
        <source>a date or a time such as 2027-01-31T10:00:00Z</source>
        <translation>ein Datum oder eine Zeit wie 2027-01-31T10:00:00Z</translation>
    </message>
    <message>
        <source>The jq program did not return a list</source>
        <translation>Das jq-Programm hat keine Liste zurückgegeben</translation>
    </message>
    <message>
        <source>Cannot read the licences on %1: %2</source>
        <translation>Die Lizenzen auf %1 können nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>A session has a start time in the future, so no usage was recorded</source>
        <translation>Der Beginn einer Sitzung liegt in der Zukunft, daher wurde keine Nutzung erfasst</translation>
    </message>
    <message>
        <source>Check the appliance&apos;s clock, or reconnect the cluster with the correct time zone</source>
        <translation>Prüfen Sie die Uhr der Appliance, oder verbinden Sie den Cluster erneut mit der richtigen Zeitzone</translation>
    </message>
    <message>
        <source>This cluster has no node named &quot;%1&quot;</source>
        <translation>Dieser Cluster hat keinen Knoten namens „%1“</translation>
    </message>
    <message>
        <source>Check the name against the node list</source>
        <translation>Vergleichen Sie den Namen mit der Knotenliste</translation>
    </message>
    <message>
        <source>No fallback SSH port is set for %1</source>
        <translation>Für %1 ist kein SSH-Ausweichport festgelegt</translation>
    </message>
    <message>
        <source>Reconnect the cluster and set the fallback port</source>
        <translation>Verbinden Sie den Cluster erneut und legen Sie den Ausweichport fest</translation>
    </message>
    <message>
        <source>Services on this system cannot be redeployed. They are restarted by a procedure</source>
        <translation>Dienste auf diesem System können nicht neu ausgerollt werden. Sie werden mit einem Verfahren neu gestartet</translation>
    </message>
    <message>
        <source>Run the system&apos;s rolling restart procedure</source>
        <translation>Führen Sie das Verfahren für den rollierenden Neustart aus</translation>
    </message>
    <message>
        <source>Cannot read the log on %1: %2</source>
        <translation>Das Protokoll auf %1 kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>Check the logs command in the system definition</source>
        <translation>Prüfen Sie den Befehl „logs“ in der Systemdefinition</translation>
    </message>
    <message>
        <source>Services in this cluster have no properties</source>
        <translation>Die Dienste in diesem Cluster haben keine Eigenschaften</translation>
    </message>
    <message>
        <source>Another job is still running on %1 (%2)</source>
        <translation>Auf %1 läuft noch ein anderer Auftrag (%2)</translation>
    </message>
    <message>
        <source>Wait until it has finished, then try again</source>
        <translation>Warten Sie, bis er abgeschlossen ist, und versuchen Sie es dann erneut</translation>
    </message>
    <message>
        <source>The disk containing %2 on %1 is full, so nothing was started</source>
        <translation>Der Datenträger mit %2 auf %1 ist voll, daher wurde nichts gestartet</translation>
    </message>
    <message>
        <source>Free up disk space on the node, then try again</source>
        <translation>Geben Sie auf dem Knoten Speicherplatz frei und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>The job cannot be recorded on %1, so nothing was started. The disk may be full: %2</source>
        <translation>Der Auftrag kann auf %1 nicht gespeichert werden, daher wurde nichts gestartet. Möglicherweise ist der Datenträger voll: %2</translation>
    </message>
    <message>
        <source>Quorate cannot confirm that the job started on %1: %2</source>
        <translation>Quorate kann nicht bestätigen, dass der Auftrag auf %1 gestartet wurde: %2</translation>
    </message>
    <message>
        <source>%1. Last output: %2</source>
        <translation>%1. Letzte Ausgabe: %2</translation>
    </message>
    <message>
        <source>The check did not pass within %1</source>
        <translation>Die Prüfung wurde nicht innerhalb von %1 bestanden</translation>
    </message>
    <message>
        <source>The action ran, but its check did not pass within %1</source>
        <translation>Die Aktion wurde ausgeführt, aber ihre Prüfung wurde nicht innerhalb von %1 bestanden</translation>
    </message>
    <message>
        <source>Cannot read the job status: %1</source>
        <translation>Der Auftragsstatus kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>The host has rebooted</source>
        <translation>Der Host wurde neu gestartet</translation>
    </message>
    <message>
        <source>Waiting for the host to reboot</source>
        <translation>Warten auf den Neustart des Hosts</translation>
    </message>
    <message>
        <source>The host restarted before the job recorded a result</source>
        <translation>Der Host wurde neu gestartet, bevor der Auftrag ein Ergebnis gespeichert hat</translation>
    </message>
    <message>
        <source>The job was terminated before it recorded a result</source>
        <translation>Der Auftrag wurde beendet, bevor er ein Ergebnis gespeichert hat</translation>
    </message>
    <message>
        <source>The package on the node is damaged or missing, so nothing was run. Stage it again</source>
        <translation>Das Paket auf dem Knoten ist beschädigt oder fehlt, daher wurde nichts ausgeführt. Stellen Sie es erneut bereit</translation>
    </message>
    <message>
        <source>Downloading the backup</source>
        <translation>Sicherung wird heruntergeladen</translation>
    </message>
    <message>
        <source>Downloaded to %1 (SHA-256 %2)</source>
        <translation>Heruntergeladen nach %1 (SHA-256 %2)</translation>
    </message>
    <message>
        <source>The node state is %1</source>
        <translation>Der Knoten hat den Zustand %1</translation>
    </message>
    <message>
        <source>The node has not reported to its cluster since the host booted, or the kubeconfig belongs to another cluster</source>
        <translation>Der Knoten hat sich seit dem Start des Hosts nicht bei seinem Cluster gemeldet, oder die Kubeconfig gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>The cluster lists the node as %1</source>
        <translation>Der Cluster führt den Knoten als %1</translation>
    </message>
    <message>
        <source>The node is not a voter</source>
        <translation>Der Knoten ist nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>The setting &quot;kubeconfig&quot; must be the absolute path of a file on this computer</source>
        <translation>Die Einstellung „kubeconfig“ muss der absolute Pfad einer Datei auf diesem Computer sein</translation>
    </message>
    <message>
        <source>Reconnect the cluster and correct this setting</source>
        <translation>Verbinden Sie den Cluster erneut und korrigieren Sie diese Einstellung</translation>
    </message>
    <message>
        <source>Use a kubeconfig with embedded credentials</source>
        <translation>Verwenden Sie eine Kubeconfig mit eingebetteten Zugangsdaten</translation>
    </message>
    <message>
        <source>The cluster in the kubeconfig has no control-plane node named %1</source>
        <translation>Der Cluster in der Kubeconfig hat keinen Control-Plane-Knoten namens %1</translation>
    </message>
    <message>
        <source>List only control-plane hosts, and use their node names</source>
        <translation>Geben Sie nur Control-Plane-Hosts an, und zwar mit ihren Knotennamen</translation>
    </message>
    <message>
        <source>The download for %1 is incomplete or is not valid base64</source>
        <translation>Der Download für %1 ist unvollständig oder kein gültiges Base64</translation>
    </message>
    <message>
        <source>Check the free disk space and the folder&apos;s permissions</source>
        <translation>Prüfen Sie den freien Speicherplatz und die Berechtigungen des Ordners</translation>
    </message>
    <message>
        <source>Check the host and the network connection to it</source>
        <translation>Prüfen Sie den Host und die Netzwerkverbindung</translation>
    </message>
    <message>
        <source>The list exceeds %1 pages or 16 MiB</source>
        <translation>Die Liste überschreitet %1 Seiten oder 16 MiB</translation>
    </message>
    <message>
        <source>The response is not as expected</source>
        <translation>Die Antwort entspricht nicht der Erwartung</translation>
    </message>
    <message>
        <source>The expected response did not arrive within %1</source>
        <translation>Die erwartete Antwort ist nicht innerhalb von %1 eingetroffen</translation>
    </message>
    <message>
        <source>The response has no value for &quot;%1&quot;</source>
        <translation>Die Antwort enthält keinen Wert für „%1“</translation>
    </message>
    <message>
        <source>The downloaded file %1 is empty</source>
        <translation>Die heruntergeladene Datei %1 ist leer</translation>
    </message>
    <message>
        <source>The request %1 failed with HTTP status %2</source>
        <translation>Die Anfrage %1 ist mit dem HTTP-Status %2 fehlgeschlagen</translation>
    </message>
    <message>
        <source>The package was not staged on %1: %2</source>
        <translation>Das Paket wurde auf %1 nicht bereitgestellt: %2</translation>
    </message>
    <message>
        <source>it failed the package check in the system definition</source>
        <translation>Die Paketprüfung der Systemdefinition ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>If a dependency is missing, add its file to the package. Otherwise, check the file and the free disk space on the node. Then stage the package again</source>
        <translation>Wenn eine Abhängigkeit fehlt, fügen Sie deren Datei dem Paket hinzu. Prüfen Sie andernfalls die Datei und den freien Speicherplatz auf dem Knoten. Stellen Sie das Paket dann erneut bereit</translation>
    </message>
    <message>
        <source>Packages cannot be uploaded to the nodes of this system</source>
        <translation>Auf die Knoten dieses Systems können keine Pakete hochgeladen werden</translation>
    </message>
    <message>
        <source>Copy the file to the nodes with the vendor&apos;s tools</source>
        <translation>Kopieren Sie die Datei mit den Werkzeugen des Herstellers auf die Knoten</translation>
    </message>
    <message>
        <source>The value of &quot;%1&quot; cannot be sent to a host without a shell</source>
        <translation>Der Wert von „%1“ lässt sich nicht an einen Host ohne Shell senden</translation>
    </message>
    <message>
        <source>Use only letters, digits and simple punctuation, without spaces</source>
        <translation>Verwenden Sie nur Buchstaben, Ziffern und einfache Satzzeichen, ohne Leerzeichen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid URL</source>
        <translation>„%1“ ist keine gültige URL</translation>
    </message>
    <message>
        <source>Check the cluster settings and the system definition</source>
        <translation>Prüfen Sie die Clustereinstellungen und die Systemdefinition</translation>
    </message>
    <message>
        <source>The next page of %1 is on a different server</source>
        <translation>Die nächste Seite von %1 befindet sich auf einem anderen Server</translation>
    </message>
    <message>
        <source>The HTTPS port of %1 is not a valid port number</source>
        <translation>Der HTTPS-Port von %1 ist keine gültige Portnummer</translation>
    </message>
    <message>
        <source>The cluster was connected without an API account</source>
        <translation>Der Cluster wurde ohne API-Konto verbunden</translation>
    </message>
    <message>
        <source>Reconnect the cluster with an API account</source>
        <translation>Verbinden Sie den Cluster erneut mit einem API-Konto</translation>
    </message>
    <message>
        <source>Password for %1:</source>
        <translation>Passwort für %1:</translation>
    </message>
    <message>
        <source>%1 denied the sign-in for %2</source>
        <translation>%1 hat die Anmeldung von %2 abgelehnt</translation>
    </message>
    <message>
        <source>Check the account, then reconnect. Quorate will not send the password again until you do</source>
        <translation>Prüfen Sie das Konto und verbinden Sie den Cluster erneut. Bis dahin sendet Quorate das Passwort nicht noch einmal</translation>
    </message>
    <message>
        <source>%1 did not return a token at sign-in</source>
        <translation>%1 hat bei der Anmeldung kein Token zurückgegeben</translation>
    </message>
    <message>
        <source>Use an account without a second factor, and check the sign-in request in the system definition</source>
        <translation>Verwenden Sie ein Konto ohne zweiten Faktor und prüfen Sie die Anmeldeanfrage in der Systemdefinition</translation>
    </message>
    <message>
        <source>This action requires a node</source>
        <translation>Diese Aktion erfordert einen Knoten</translation>
    </message>
    <message>
        <source>Workloads of kind &quot;%1&quot; cannot be redeployed</source>
        <translation>Workloads der Art „%1“ können nicht neu ausgerollt werden</translation>
    </message>
    <message>
        <source>Specify a deployment, statefulset or daemonset</source>
        <translation>Geben Sie ein Deployment, StatefulSet oder DaemonSet an</translation>
    </message>
    <message>
        <source>%1 is paused, so its instances would not be replaced</source>
        <translation>%1 ist pausiert, daher würden keine Instanzen ersetzt</translation>
    </message>
    <message>
        <source>Resume its rollout first</source>
        <translation>Setzen Sie zuerst den Rollout fort</translation>
    </message>
    <message>
        <source>%1 replaces instances only when they are deleted</source>
        <translation>%1 ersetzt Instanzen nur, wenn sie gelöscht werden</translation>
    </message>
    <message>
        <source>Change its update strategy, or delete its instances one at a time</source>
        <translation>Ändern Sie die Update-Strategie, oder löschen Sie die Instanzen einzeln</translation>
    </message>
    <message>
        <source>The action &quot;%1&quot; is not available through the Kubernetes API</source>
        <translation>Die Aktion „%1“ ist über die Kubernetes-API nicht verfügbar</translation>
    </message>
    <message>
        <source>Perform it manually on the node</source>
        <translation>Führen Sie sie manuell auf dem Knoten aus</translation>
    </message>
    <message>
        <source>The control plane is managed by the cluster&apos;s provider</source>
        <translation>Die Control Plane wird vom Anbieter des Clusters verwaltet</translation>
    </message>
    <message>
        <source>Use the provider&apos;s console to change it</source>
        <translation>Nehmen Sie Änderungen in der Konsole des Anbieters vor</translation>
    </message>
    <message>
        <source>%1 is cordoned and accepts no new pods</source>
        <translation>%1 ist gesperrt und nimmt keine neuen Pods an</translation>
    </message>
    <message>
        <source>%1 accepts new pods again</source>
        <translation>%1 nimmt wieder neue Pods an</translation>
    </message>
    <message>
        <source>Quorate has no record of operation %1</source>
        <translation>Der Vorgang %1 ist Quorate nicht bekannt</translation>
    </message>
    <message>
        <source>Check the events of its pods</source>
        <translation>Prüfen Sie die Ereignisse der Pods</translation>
    </message>
    <message>
        <source>Reboot %1 manually now (console, IPMI or SSH). Quorate is waiting for it to go down</source>
        <translation>Starten Sie %1 jetzt manuell neu (Konsole, IPMI oder SSH). Quorate wartet, bis der Knoten offline geht</translation>
    </message>
    <message>
        <source>Shut down %1 manually now (console, IPMI or SSH). Quorate is waiting for it to go down</source>
        <translation>Fahren Sie %1 jetzt manuell herunter (Konsole, IPMI oder SSH). Quorate wartet, bis der Knoten offline geht</translation>
    </message>
    <message>
        <source>Waiting for an API server that can report the state of %1</source>
        <translation>Warten auf einen API-Server, der den Zustand von %1 melden kann</translation>
    </message>
    <message>
        <source>The API server on %1 is not responding, but its kubelet heartbeat is not overdue yet</source>
        <translation>Der API-Server auf %1 antwortet nicht, aber der Heartbeat des Kubelets ist noch nicht überfällig</translation>
    </message>
    <message>
        <source>the cluster no longer lists it</source>
        <translation>Der Cluster führt den Knoten nicht mehr auf</translation>
    </message>
    <message>
        <source>its kubelet has stopped reporting</source>
        <translation>Das Kubelet meldet sich nicht mehr</translation>
    </message>
    <message>
        <source>its API server is not responding and its kubelet has stopped reporting</source>
        <translation>Der API-Server antwortet nicht, und das Kubelet meldet sich nicht mehr</translation>
    </message>
    <message>
        <source>%1 is down: %2</source>
        <translation>%1 ist offline: %2</translation>
    </message>
    <message>
        <source>%1 is down: %2. Waiting for it to restart</source>
        <translation>%1 ist offline: %2. Warten auf den Neustart</translation>
    </message>
    <message>
        <source>%1 has restarted. Waiting for it to become Ready</source>
        <translation>%1 wurde neu gestartet. Warten auf den Zustand „Ready“</translation>
    </message>
    <message>
        <source>%1 is up. Waiting for its API server to become ready</source>
        <translation>%1 läuft. Warten, bis der API-Server bereit ist</translation>
    </message>
    <message>
        <source>%1 has restarted and is Ready</source>
        <translation>%1 wurde neu gestartet und ist bereit</translation>
    </message>
    <message>
        <source>%1 was down and is Ready again. Its boot ID cannot confirm the restart</source>
        <translation>%1 war offline und ist wieder bereit. Die Boot-ID kann den Neustart nicht bestätigen</translation>
    </message>
    <message>
        <source>%1 has the same boot ID as before, so it lost contact but did not restart. Reboot it now, or stop waiting</source>
        <translation>%1 hat dieselbe Boot-ID wie zuvor, war also nicht erreichbar, wurde aber nicht neu gestartet. Starten Sie den Knoten jetzt neu, oder beenden Sie das Warten</translation>
    </message>
    <message>
        <source>%1 did not recover within %2 of going down. Last status: %3</source>
        <translation>%1 ist %2 nach dem Herunterfahren noch nicht wieder bereit. Letzter Status: %3</translation>
    </message>
    <message>
        <source>Check the node&apos;s console. No cleanup is needed, and the node will reappear as soon as it recovers</source>
        <translation>Prüfen Sie die Konsole des Knotens. Es muss nichts aufgeräumt werden; der Knoten erscheint wieder, sobald er läuft</translation>
    </message>
    <message>
        <source>%1 did not go down within %2. Last status: %3</source>
        <translation>%1 ist nicht innerhalb von %2 offline gegangen. Letzter Status: %3</translation>
    </message>
    <message>
        <source>No changes were made. Try again when you have access to the machine</source>
        <translation>Es wurden keine Änderungen vorgenommen. Versuchen Sie es erneut, wenn Sie Zugriff auf den Rechner haben</translation>
    </message>
    <message>
        <source>The kubelet has stopped reporting, and only it can terminate the pods</source>
        <translation>Das Kubelet meldet sich nicht mehr, und nur das Kubelet kann die Pods beenden</translation>
    </message>
    <message>
        <source>Listing the pods on %1</source>
        <translation>Pods auf %1 werden ermittelt</translation>
    </message>
    <message>
        <source>%1 was uncordoned before the drain finished and accepts new pods again</source>
        <translation>%1 wurde entsperrt, bevor das Leeren abgeschlossen war, und nimmt wieder neue Pods an</translation>
    </message>
    <message>
        <source>Find out who uncordoned it, then drain it again</source>
        <translation>Klären Sie, wer den Knoten entsperrt hat, und leeren Sie ihn dann erneut</translation>
    </message>
    <message>
        <source>The drain of %1 was stopped</source>
        <translation>Das Leeren von %1 wurde gestoppt</translation>
    </message>
    <message>
        <source>Evicted pods do not move back. %1 accepts no new pods until you return it to service</source>
        <translation>Bereits entfernte Pods kehren nicht zurück. %1 nimmt keine neuen Pods an, bis Sie den Knoten wieder in Betrieb nehmen</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n pods evicted</source>
        <comment>%1 of %n pod evicted</comment>
        <translation>
            <numerusform>%1 von %n Pod entfernt</numerusform>
            <numerusform>%1 von %n Pods entfernt</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is waiting: %2</source>
        <translation>%1 wartet: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 and %n other pods are waiting: %2</source>
        <comment>%1 and %n other pod are waiting: %2</comment>
        <translation>
            <numerusform>%1 und %n weiterer Pod warten: %2</numerusform>
            <numerusform>%1 und %n weitere Pods warten: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is terminating</source>
        <translation>%1 wird beendet</translation>
    </message>
    <message>
        <source>Find out why the pods do not terminate, then drain the node again</source>
        <translation>Klären Sie, warum die Pods nicht beendet werden, und leeren Sie den Knoten dann erneut</translation>
    </message>
    <message>
        <source>Start the kubelet on %1, then drain the node again</source>
        <translation>Starten Sie das Kubelet auf %1 und leeren Sie den Knoten dann erneut</translation>
    </message>
    <message>
        <source>Start more instances on other nodes or change the disruption budget, then drain the node again</source>
        <translation>Starten Sie weitere Instanzen auf anderen Knoten oder ändern Sie das Disruption Budget, und leeren Sie den Knoten dann erneut</translation>
    </message>
    <message>
        <source>Fix what is blocking the pods, then drain the node again</source>
        <translation>Beheben Sie die Ursache der Blockade und leeren Sie den Knoten dann erneut</translation>
    </message>
    <message>
        <source>%1 was not drained after %2: %3</source>
        <translation>%1 ist nach %2 noch nicht geleert: %3</translation>
    </message>
    <message>
        <source>%1 remains cordoned</source>
        <translation>%1 bleibt gesperrt</translation>
    </message>
    <message numerus="yes">
        <source>%1 is drained: %n pods evicted</source>
        <comment>%1 is drained: %n pod evicted</comment>
        <translation>
            <numerusform>%1 ist geleert: %n Pod entfernt</numerusform>
            <numerusform>%1 ist geleert: %n Pods entfernt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>These replacement pods ignore the cordon and run on the node again: %1</source>
        <comment>This replacement pod ignores the cordon and runs on the node again: %1</comment>
        <translation>
            <numerusform>Dieser Ersatz-Pod ignoriert die Sperre und läuft wieder auf dem Knoten: %1</numerusform>
            <numerusform>Diese Ersatz-Pods ignorieren die Sperre und laufen wieder auf dem Knoten: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>Draining %1 requires your consent</source>
        <translation>Das Leeren von %1 erfordert Ihre Zustimmung</translation>
    </message>
    <message numerus="yes">
        <source>These pods have no controller and will not be recreated: %1</source>
        <comment>This pod has no controller and will not be recreated: %1</comment>
        <translation>
            <numerusform>Dieser Pod hat keinen Controller und wird nicht neu erstellt: %1</numerusform>
            <numerusform>Diese Pods haben keinen Controller und werden nicht neu erstellt: %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>These pods will lose their local data: %1</source>
        <comment>This pod will lose its local data: %1</comment>
        <translation>
            <numerusform>Dieser Pod verliert seine lokalen Daten: %1</numerusform>
            <numerusform>Diese Pods verlieren ihre lokalen Daten: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Move the pods first, or drain the node again and accept the loss</source>
        <translation>Verschieben Sie zuerst die Pods, oder leeren Sie den Knoten erneut und akzeptieren Sie den Verlust</translation>
    </message>
    <message>
        <source>Namespace %1 is being deleted</source>
        <translation>Der Namespace %1 wird gerade gelöscht</translation>
    </message>
    <message>
        <source>ingress</source>
        <translation>Ingress</translation>
    </message>
    <message>
        <source>API server</source>
        <translation>API-Server</translation>
    </message>
    <message>
        <source>client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>This secret has changed since Quorate read it</source>
        <translation>Dieses Secret wurde geändert, seit Quorate es gelesen hat</translation>
    </message>
    <message>
        <source>Review its current contents, then start again</source>
        <translation>Prüfen Sie den aktuellen Inhalt und beginnen Sie erneut</translation>
    </message>
    <message>
        <source>users of %1</source>
        <translation>Benutzer von %1</translation>
    </message>
    <message>
        <source>kubelets</source>
        <translation>Kubelets</translation>
    </message>
    <message>
        <source>ingresses</source>
        <translation>Ingresses</translation>
    </message>
    <message>
        <source>The cluster would modify the submitted certificate (admission webhook)</source>
        <translation>Der Cluster würde das übermittelte Zertifikat verändern (Admission-Webhook)</translation>
    </message>
    <message>
        <source>No responding etcd member has a leader</source>
        <translation>Kein antwortendes etcd-Mitglied hat einen Leader</translation>
    </message>
    <message>
        <source>Restore etcd quorum first</source>
        <translation>Stellen Sie zuerst das Quorum von etcd wieder her</translation>
    </message>
    <message>
        <source>%1 is now a voter</source>
        <translation>%1 ist jetzt stimmberechtigt</translation>
    </message>
    <message>
        <source>%1 is catching up with the cluster&apos;s data</source>
        <translation>%1 synchronisiert die Clusterdaten</translation>
    </message>
    <message>
        <source>Quorate cannot assess a membership change without an etcd client certificate</source>
        <translation>Ohne etcd-Client-Zertifikat kann Quorate eine Änderung der Mitglieder nicht beurteilen</translation>
    </message>
    <message>
        <source>Reconnect the cluster with an etcd client certificate, its private key and the etcd CA certificate</source>
        <translation>Verbinden Sie den Cluster erneut mit einem etcd-Client-Zertifikat, dessen privatem Schlüssel und dem CA-Zertifikat von etcd</translation>
    </message>
    <message>
        <source>etcd has not confirmed that the member was removed</source>
        <translation>etcd hat das Entfernen des Mitglieds nicht bestätigt</translation>
    </message>
    <message>
        <source>Check the etcd member list, then try again</source>
        <translation>Prüfen Sie die etcd-Mitgliederliste und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>Quorate cannot determine which etcd member belongs to %1. Possible members: %2</source>
        <translation>Quorate kann nicht ermitteln, welches etcd-Mitglied zu %1 gehört. Mögliche Mitglieder: %2</translation>
    </message>
    <message>
        <source>Check the etcd member list, then specify the member name instead of the node name</source>
        <translation>Prüfen Sie die etcd-Mitgliederliste und geben Sie den Mitgliedsnamen statt des Knotennamens an</translation>
    </message>
    <message>
        <source>Removing %1 would lose etcd quorum (healthy members: %2 of %3, required: %4)</source>
        <translation>Ohne %1 würde etcd das Quorum verlieren (fehlerfreie Mitglieder: %2 von %3, erforderlich: %4)</translation>
    </message>
    <message>
        <source>Recover another member first</source>
        <translation>Stellen Sie zuerst ein anderes Mitglied wieder her</translation>
    </message>
    <message>
        <source>etcd has no member named %1</source>
        <translation>etcd hat kein Mitglied namens %1</translation>
    </message>
    <message>
        <source>First run the join command of your cluster&apos;s installer on that node</source>
        <translation>Führen Sie auf diesem Knoten zuerst den Join-Befehl Ihres Cluster-Installers aus</translation>
    </message>
    <message>
        <source>etcd would lose quorum if %3 failed right after joining (healthy members: %1 of %2, required afterwards: %5 of %4)</source>
        <translation>etcd würde das Quorum verlieren, wenn %3 direkt nach dem Beitritt ausfällt (fehlerfreie Mitglieder: %1 von %2, danach erforderlich: %5 von %4)</translation>
    </message>
    <message>
        <source>First recover the other members, or remove those that are permanently lost</source>
        <translation>Stellen Sie zuerst die anderen Mitglieder wieder her, oder entfernen Sie dauerhaft ausgefallene</translation>
    </message>
    <message>
        <source>Run the join command of your cluster&apos;s installer on the new machine. With kubeadm, first run &quot;kubeadm init phase upload-certs --upload-certs&quot; (which prints a key) and &quot;kubeadm token create --print-join-command&quot; on an existing member. Then run the printed command on the new machine, adding &quot;--control-plane --certificate-key KEY&quot;. The node is an etcd learner until it has caught up. If it remains a learner, it is listed here and you can join it to make it a voter.</source>
        <translation>Führen Sie auf dem neuen Rechner den Join-Befehl Ihres Cluster-Installers aus. Mit kubeadm führen Sie zuerst auf einem vorhandenen Mitglied „kubeadm init phase upload-certs --upload-certs“ (gibt einen Schlüssel aus) und „kubeadm token create --print-join-command“ aus. Führen Sie den ausgegebenen Befehl dann auf dem neuen Rechner aus, ergänzt um „--control-plane --certificate-key KEY“. Der Knoten ist ein etcd-Learner, bis er synchron ist. Bleibt er Learner, wird er hier aufgeführt, und Sie können ihn als stimmberechtigten Knoten aufnehmen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; has changed since Quorate read it</source>
        <translation>„%1“ wurde geändert, seit Quorate die Daten gelesen hat</translation>
    </message>
    <message>
        <source>Reload it and review the change</source>
        <translation>Laden Sie die Daten neu und prüfen Sie die Änderung</translation>
    </message>
    <message>
        <source>%1 has held the maintenance lease for %2</source>
        <translation>%1 hält die Wartungssperre seit %2</translation>
    </message>
    <message>
        <source>Contact the holder or wait. The lease expires in %1 unless it is renewed</source>
        <translation>Wenden Sie sich an den Inhaber, oder warten Sie. Ohne Verlängerung läuft die Sperre in %1 ab</translation>
    </message>
    <message>
        <source>%1 no longer holds the maintenance lease</source>
        <translation>%1 hält die Wartungssperre nicht mehr</translation>
    </message>
    <message>
        <source>Acquire the lease again before making further changes</source>
        <translation>Fordern Sie die Sperre erneut an, bevor Sie weitere Änderungen vornehmen</translation>
    </message>
    <message>
        <source>The namespace &quot;%1&quot; for the maintenance lease does not exist</source>
        <translation>Der Namespace „%1“ für die Wartungssperre existiert nicht</translation>
    </message>
    <message>
        <source>Create the namespace, or choose another one when you reconnect</source>
        <translation>Erstellen Sie den Namespace, oder wählen Sie beim erneuten Verbinden einen anderen</translation>
    </message>
    <message>
        <source>The maintenance lease was changed by another client at the same time</source>
        <translation>Die Wartungssperre wurde gleichzeitig von einem anderen Client geändert</translation>
    </message>
    <message>
        <source>Environment of container %1</source>
        <translation>Umgebung des Containers %1</translation>
    </message>
    <message>
        <source>The secret %1/%2 does not contain both a certificate and a private key</source>
        <translation>Im Secret %1/%2 fehlt das Zertifikat oder der private Schlüssel</translation>
    </message>
    <message>
        <source>Choose a secret of type kubernetes.io/tls</source>
        <translation>Wählen Sie ein Secret vom Typ kubernetes.io/tls</translation>
    </message>
    <message>
        <source>etcd rejected the client certificate</source>
        <translation>etcd hat das Client-Zertifikat abgelehnt</translation>
    </message>
    <message>
        <source>etcd closed the connection after the client certificate was sent</source>
        <translation>etcd hat die Verbindung nach dem Senden des Client-Zertifikats geschlossen</translation>
    </message>
    <message>
        <source>Use a client certificate signed by the etcd CA</source>
        <translation>Verwenden Sie ein Client-Zertifikat, das von der etcd-CA signiert ist</translation>
    </message>
    <message>
        <source>etcd did not promote the member to voter: %1</source>
        <translation>etcd hat dem Mitglied kein Stimmrecht erteilt: %1</translation>
    </message>
    <message>
        <source>etcd did not remove the member: %1</source>
        <translation>etcd hat das Mitglied nicht entfernt: %1</translation>
    </message>
    <message>
        <source>etcd rejects all requests</source>
        <translation>etcd lehnt alle Anfragen ab</translation>
    </message>
    <message>
        <source>The response from etcd is not valid: %1</source>
        <translation>Die Antwort von etcd ist ungültig: %1</translation>
    </message>
    <message>
        <source>Check that the address is an etcd client address</source>
        <translation>Prüfen Sie, ob die Adresse eine Client-Adresse von etcd ist</translation>
    </message>
    <message>
        <source>it is not a gRPC response</source>
        <translation>Sie ist keine gRPC-Antwort</translation>
    </message>
    <message>
        <source>it is incomplete</source>
        <translation>Sie ist unvollständig</translation>
    </message>
    <message>
        <source>a member has no ID</source>
        <translation>Ein Mitglied hat keine ID</translation>
    </message>
    <message>
        <source>it lists no members</source>
        <translation>Sie enthält keine Mitglieder</translation>
    </message>
    <message>
        <source>it does not identify the member</source>
        <translation>Sie nennt das Mitglied nicht</translation>
    </message>
    <message>
        <source>The client certificate expired on %1. Renew it in the kubeconfig</source>
        <translation>Das Client-Zertifikat ist am %1 abgelaufen. Erneuern Sie es in der Kubeconfig</translation>
    </message>
    <message>
        <source>proxy-url is not a valid address</source>
        <translation>proxy-url ist keine gültige Adresse</translation>
    </message>
    <message>
        <source>The proxy scheme &quot;%1&quot; is not supported</source>
        <translation>Das Proxy-Schema „%1“ wird nicht unterstützt</translation>
    </message>
    <message>
        <source>Specify the proxy as http://host:port, https://host:port or socks5://host:port</source>
        <translation>Geben Sie den Proxy als http://host:port, https://host:port oder socks5://host:port an</translation>
    </message>
    <message>
        <source>The list has more than %1 objects or does not end</source>
        <translation>Die Liste enthält mehr als %1 Objekte oder endet nicht</translation>
    </message>
    <message>
        <source>Fix the reported problem, then try again</source>
        <translation>Beheben Sie das gemeldete Problem und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>Sign in again, or renew the credentials in the kubeconfig</source>
        <translation>Melden Sie sich erneut an, oder erneuern Sie die Zugangsdaten in der Kubeconfig</translation>
    </message>
    <message>
        <source>Ask the cluster administrator for this permission (RBAC)</source>
        <translation>Beantragen Sie diese Berechtigung beim Clusteradministrator (RBAC)</translation>
    </message>
    <message>
        <source>Reload the object and repeat the change</source>
        <translation>Laden Sie das Objekt neu und wiederholen Sie die Änderung</translation>
    </message>
    <message>
        <source>Refresh the list</source>
        <translation>Aktualisieren Sie die Liste</translation>
    </message>
    <message>
        <source>Wait and try again</source>
        <translation>Versuchen Sie es später erneut</translation>
    </message>
    <message>
        <source>Wait until the API server is ready</source>
        <translation>Warten Sie, bis der API-Server bereit ist</translation>
    </message>
    <message>
        <source>The API server responded with status %1</source>
        <translation>Der API-Server hat mit Status %1 geantwortet</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid namespace name</source>
        <translation>„%1“ ist kein gültiger Name für einen Namespace</translation>
    </message>
    <message>
        <source>Use 1 to %1 lower-case letters, digits and hyphens, starting and ending with a letter or digit (RFC 1123 label)</source>
        <translation>Verwenden Sie 1 bis %1 Kleinbuchstaben, Ziffern und Bindestriche, am Anfang und Ende jeweils einen Buchstaben oder eine Ziffer (Label nach RFC 1123)</translation>
    </message>
    <message>
        <source>The API server sent an invalid watch event</source>
        <translation>Der API-Server hat ein ungültiges Watch-Ereignis gesendet</translation>
    </message>
    <message>
        <source>Watch events are too large or arrive too fast to process</source>
        <translation>Die Watch-Ereignisse sind zu groß oder treffen zu schnell ein</translation>
    </message>
    <message>
        <source>The etcd credentials in the keychain cannot be read</source>
        <translation>Die etcd-Zugangsdaten im Schlüsselbund können nicht gelesen werden</translation>
    </message>
    <message>
        <source>etcd client certificate</source>
        <translation>etcd-Client-Zertifikat</translation>
    </message>
    <message>
        <source>etcd private key</source>
        <translation>Privater Schlüssel für etcd</translation>
    </message>
    <message>
        <source>etcd CA certificate</source>
        <translation>CA-Zertifikat von etcd</translation>
    </message>
    <message>
        <source>The etcd CA file contains no certificate in PEM format</source>
        <translation>Die CA-Datei von etcd enthält kein Zertifikat im PEM-Format</translation>
    </message>
    <message>
        <source>With kubeadm, use /etc/kubernetes/pki/etcd/ca.crt</source>
        <translation>Verwenden Sie bei kubeadm /etc/kubernetes/pki/etcd/ca.crt</translation>
    </message>
    <message>
        <source>The output of the credential plug-in is not valid: %1</source>
        <translation>Die Ausgabe des Anmelde-Plug-ins ist ungültig: %1</translation>
    </message>
    <message>
        <source>Run the plug-in in a terminal to check its output, and update it if necessary</source>
        <translation>Führen Sie das Plug-in in einem Terminal aus, prüfen Sie die Ausgabe und aktualisieren Sie es bei Bedarf</translation>
    </message>
    <message>
        <source>The credential plug-in %1 requires a terminal</source>
        <translation>Das Anmelde-Plug-in %1 benötigt ein Terminal</translation>
    </message>
    <message>
        <source>Sign in with the plug-in in a terminal first, and set its interactiveMode to IfAvailable</source>
        <translation>Melden Sie sich zuerst in einem Terminal mit dem Plug-in an und setzen Sie interactiveMode auf IfAvailable</translation>
    </message>
    <message>
        <source>The credential plug-in %1 was not found or is not executable</source>
        <translation>Das Anmelde-Plug-in %1 wurde nicht gefunden oder ist nicht ausführbar</translation>
    </message>
    <message>
        <source>Install it, or correct its path</source>
        <translation>Installieren Sie es, oder korrigieren Sie den Pfad</translation>
    </message>
    <message>
        <source>it is not a single JSON object</source>
        <translation>Sie ist kein einzelnes JSON-Objekt</translation>
    </message>
    <message>
        <source>it is not an ExecCredential</source>
        <translation>Sie ist kein ExecCredential</translation>
    </message>
    <message>
        <source>its apiVersion is &quot;%1&quot;, but the kubeconfig specifies %2</source>
        <translation>Ihre apiVersion ist „%1“, die Kubeconfig gibt aber %2 an</translation>
    </message>
    <message>
        <source>it contains neither a token nor a certificate</source>
        <translation>Sie enthält weder ein Token noch ein Zertifikat</translation>
    </message>
    <message>
        <source>the token contains a line break or another control character</source>
        <translation>Das Token enthält einen Zeilenumbruch oder ein anderes Steuerzeichen</translation>
    </message>
    <message>
        <source>the certificate or its key is missing</source>
        <translation>Das Zertifikat oder sein Schlüssel fehlt</translation>
    </message>
    <message>
        <source>its expirationTimestamp is not a valid time</source>
        <translation>expirationTimestamp ist keine gültige Zeitangabe</translation>
    </message>
    <message>
        <source>The credential plug-in %1 did not respond within %2 s</source>
        <translation>Das Anmelde-Plug-in %1 hat nicht innerhalb von %2 s geantwortet</translation>
    </message>
    <message>
        <source>Run the plug-in in a terminal. It may be waiting for you to sign in</source>
        <translation>Führen Sie das Plug-in in einem Terminal aus. Möglicherweise wartet es auf Ihre Anmeldung</translation>
    </message>
    <message>
        <source>The output of the credential plug-in exceeds %1 bytes</source>
        <translation>Die Ausgabe des Anmelde-Plug-ins überschreitet %1 Byte</translation>
    </message>
    <message>
        <source>Run the plug-in in a terminal to check its output</source>
        <translation>Führen Sie das Plug-in in einem Terminal aus und prüfen Sie die Ausgabe</translation>
    </message>
    <message>
        <source>The credential plug-in %1 cannot be started: %2</source>
        <translation>Das Anmelde-Plug-in %1 kann nicht gestartet werden: %2</translation>
    </message>
    <message>
        <source>Check that the program can run on this computer</source>
        <translation>Prüfen Sie, ob das Programm auf diesem Computer lauffähig ist</translation>
    </message>
    <message>
        <source>The credential plug-in %1 exited with code %2</source>
        <translation>Das Anmelde-Plug-in %1 wurde mit Code %2 beendet</translation>
    </message>
    <message>
        <source>The credential plug-in %1 crashed</source>
        <translation>Das Anmelde-Plug-in %1 ist abgestürzt</translation>
    </message>
    <message>
        <source>Run the plug-in in a terminal and sign in if prompted</source>
        <translation>Führen Sie das Plug-in in einem Terminal aus und melden Sie sich an, wenn Sie dazu aufgefordert werden</translation>
    </message>
    <message>
        <source>The list has %1 kubeconfig files, but the limit is %2</source>
        <translation>Die Liste enthält %1 Kubeconfig-Dateien, zulässig sind höchstens %2</translation>
    </message>
    <message>
        <source>Shorten the list in KUBECONFIG</source>
        <translation>Kürzen Sie die Liste in KUBECONFIG</translation>
    </message>
    <message>
        <source>%1 does not exist and was skipped</source>
        <translation>%1 existiert nicht und wurde übersprungen</translation>
    </message>
    <message>
        <source>no current context is set</source>
        <translation>Es ist kein aktueller Kontext festgelegt</translation>
    </message>
    <message>
        <source>Available contexts: %1</source>
        <translation>Verfügbare Kontexte: %1</translation>
    </message>
    <message>
        <source>context &quot;%1&quot; does not exist</source>
        <translation>Der Kontext „%1“ existiert nicht</translation>
    </message>
    <message>
        <source>context %1: cluster &quot;%2&quot; does not exist</source>
        <translation>Kontext %1: Der Cluster „%2“ existiert nicht</translation>
    </message>
    <message>
        <source>Available clusters: %1</source>
        <translation>Verfügbare Cluster: %1</translation>
    </message>
    <message>
        <source>context %1: user &quot;%2&quot; does not exist</source>
        <translation>Kontext %1: Der Benutzer „%2“ existiert nicht</translation>
    </message>
    <message>
        <source>Available users: %1</source>
        <translation>Verfügbare Benutzer: %1</translation>
    </message>
    <message>
        <source>must be empty</source>
        <translation>muss leer sein</translation>
    </message>
    <message>
        <source>must be a string</source>
        <translation>muss eine Zeichenfolge sein</translation>
    </message>
    <message>
        <source>must be a list (- …)</source>
        <translation>muss eine Liste sein (- …)</translation>
    </message>
    <message>
        <source>must be a map (name: value)</source>
        <translation>muss eine Zuordnung sein (Name: Wert)</translation>
    </message>
    <message>
        <source>this file is of kind &quot;%1&quot; and is not a kubeconfig</source>
        <translation>Diese Datei ist vom Typ „%1“ und keine Kubeconfig</translation>
    </message>
    <message>
        <source>Choose a file of kind Config</source>
        <translation>Wählen Sie eine Datei vom Typ Config</translation>
    </message>
    <message>
        <source>must be v1, not &quot;%1&quot;</source>
        <translation>muss v1 sein, nicht „%1“</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>fehlt</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is defined twice</source>
        <translation>„%1“ ist doppelt definiert</translation>
    </message>
    <message>
        <source>Rename or remove one of them</source>
        <translation>Benennen Sie einen der Einträge um, oder entfernen Sie ihn</translation>
    </message>
    <message>
        <source>must be true or false, without quotation marks</source>
        <translation>muss true oder false sein, ohne Anführungszeichen</translation>
    </message>
    <message>
        <source>%1: the unknown field %2 is ignored</source>
        <translation>%1: Das unbekannte Feld %2 wird ignoriert</translation>
    </message>
    <message>
        <source>must be a variable name</source>
        <translation>muss ein Variablenname sein</translation>
    </message>
    <message>
        <source>is not valid base64</source>
        <translation>ist kein gültiges Base64</translation>
    </message>
    <message>
        <source>Encode the PEM file again (base64 -w0 FILE), or give its path in the field without &quot;-data&quot;</source>
        <translation>Codieren Sie die PEM-Datei erneut (base64 -w0 DATEI), oder geben Sie ihren Pfad im Feld ohne „-data“ an</translation>
    </message>
    <message>
        <source>Correct this entry in the kubeconfig</source>
        <translation>Korrigieren Sie diesen Eintrag in der Kubeconfig</translation>
    </message>
    <message>
        <source>cluster %1: %2</source>
        <translation>Cluster %1: %2</translation>
    </message>
    <message>
        <source>server is missing</source>
        <translation>„server“ fehlt</translation>
    </message>
    <message>
        <source>server is not a valid address</source>
        <translation>„server“ ist keine gültige Adresse</translation>
    </message>
    <message>
        <source>server uses %1 instead of https</source>
        <translation>„server“ verwendet %1 statt https</translation>
    </message>
    <message>
        <source>Use the cluster&apos;s https address. Data read without TLS cannot be trusted</source>
        <translation>Verwenden Sie die https-Adresse des Clusters. Ohne TLS gelesene Daten sind nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>server must contain only a host, a port and a path</source>
        <translation>„server“ darf nur Host, Port und Pfad enthalten</translation>
    </message>
    <message>
        <source>user %1: %2</source>
        <translation>Benutzer %1: %2</translation>
    </message>
    <message>
        <source>%1: both %2 and %2-data are set, so %2-data is used</source>
        <translation>%1: Sowohl %2 als auch %2-data ist gesetzt, daher wird %2-data verwendet</translation>
    </message>
    <message>
        <source>%1 is a gateway in front of the cluster. With several control-plane nodes, Quorate cannot tell which of them have a working etcd. To see that, use a kubeconfig that points directly to the cluster&apos;s API server</source>
        <translation>%1 ist ein Gateway vor dem Cluster. Bei mehreren Control-Plane-Knoten kann Quorate nicht erkennen, auf welchen etcd funktioniert. Verwenden Sie dafür eine Kubeconfig, die direkt auf den API-Server des Clusters verweist</translation>
    </message>
    <message>
        <source>cluster %1: tls-server-name is not a valid host name</source>
        <translation>Cluster %1: tls-server-name ist kein gültiger Hostname</translation>
    </message>
    <message>
        <source>Use a name from the server&apos;s certificate</source>
        <translation>Verwenden Sie einen Namen aus dem Zertifikat des Servers</translation>
    </message>
    <message>
        <source>cluster %1</source>
        <translation>Cluster %1</translation>
    </message>
    <message>
        <source>The kubeconfig disables certificate verification (insecure-skip-tls-verify). You must review and accept the server&apos;s certificate once</source>
        <translation>Die Kubeconfig deaktiviert die Zertifikatsprüfung (insecure-skip-tls-verify). Sie müssen das Zertifikat des Servers einmal prüfen und akzeptieren</translation>
    </message>
    <message>
        <source>%1: conflicts with insecure-skip-tls-verify</source>
        <translation>%1: widerspricht insecure-skip-tls-verify</translation>
    </message>
    <message>
        <source>Remove insecure-skip-tls-verify</source>
        <translation>Entfernen Sie insecure-skip-tls-verify</translation>
    </message>
    <message>
        <source>%1: contains no certificate in PEM format</source>
        <translation>%1: enthält kein Zertifikat im PEM-Format</translation>
    </message>
    <message>
        <source>Use a file that starts with -----BEGIN CERTIFICATE-----</source>
        <translation>Verwenden Sie eine Datei, die mit -----BEGIN CERTIFICATE----- beginnt</translation>
    </message>
    <message>
        <source>the auth-provider &quot;oidc&quot; has no id-token yet</source>
        <translation>der auth-provider „oidc“ hat noch kein id-token</translation>
    </message>
    <message>
        <source>Run any kubectl command to fetch one</source>
        <translation>Führen Sie einen beliebigen kubectl-Befehl aus, um eines abzurufen</translation>
    </message>
    <message>
        <source>Quorate does not refresh the OIDC id-token. When it expires, run any kubectl command and reconnect, or use an exec plug-in such as kubelogin</source>
        <translation>Quorate erneuert das OIDC-id-token nicht. Wenn es abläuft, führen Sie einen beliebigen kubectl-Befehl aus und verbinden Sie den Cluster erneut, oder verwenden Sie ein exec-Plug-in wie kubelogin</translation>
    </message>
    <message>
        <source>the auth-provider &quot;%1&quot; is no longer supported by Kubernetes clients</source>
        <translation>Der auth-provider „%1“ wird von Kubernetes-Clients nicht mehr unterstützt</translation>
    </message>
    <message>
        <source>Use your provider&apos;s exec plug-in instead, such as gke-gcloud-auth-plugin or kubelogin</source>
        <translation>Verwenden Sie stattdessen das exec-Plug-in Ihres Anbieters, etwa gke-gcloud-auth-plugin oder kubelogin</translation>
    </message>
    <message>
        <source>%1 contains a line break or another control character</source>
        <translation>%1 enthält einen Zeilenumbruch oder ein anderes Steuerzeichen</translation>
    </message>
    <message>
        <source>Write the value on one line. In YAML, &quot;|&quot; keeps the final line break</source>
        <translation>Schreiben Sie den Wert in eine Zeile. In YAML bleibt nach „|“ der letzte Zeilenumbruch erhalten</translation>
    </message>
    <message>
        <source>both a token and a password are set</source>
        <translation>Es sind sowohl ein Token als auch ein Passwort gesetzt</translation>
    </message>
    <message>
        <source>Remove one of them</source>
        <translation>Entfernen Sie eine der beiden Angaben</translation>
    </message>
    <message>
        <source>%1: user %2 has both token and tokenFile. The file is used as long as it is readable</source>
        <translation>%1: Für den Benutzer %2 sind token und tokenFile gesetzt. Die Datei wird verwendet, solange sie lesbar ist</translation>
    </message>
    <message>
        <source>user %1: tokenFile</source>
        <translation>Benutzer %1: tokenFile</translation>
    </message>
    <message>
        <source>client-certificate is set, but client-key is missing</source>
        <translation>client-certificate ist gesetzt, aber client-key fehlt</translation>
    </message>
    <message>
        <source>Add client-key or client-key-data</source>
        <translation>Fügen Sie client-key oder client-key-data hinzu</translation>
    </message>
    <message>
        <source>user %1</source>
        <translation>Benutzer %1</translation>
    </message>
    <message>
        <source>the exec plug-in has no command</source>
        <translation>Für das exec-Plug-in fehlt „command“</translation>
    </message>
    <message>
        <source>Specify the program in exec.command</source>
        <translation>Geben Sie das Programm in exec.command an</translation>
    </message>
    <message>
        <source>the exec plug-in has no apiVersion</source>
        <translation>Für das exec-Plug-in fehlt „apiVersion“</translation>
    </message>
    <message>
        <source>the exec plug-in&apos;s apiVersion &quot;%1&quot; is not supported</source>
        <translation>Die apiVersion „%1“ des exec-Plug-ins wird nicht unterstützt</translation>
    </message>
    <message>
        <source>Set exec.apiVersion to client.authentication.k8s.io/v1 or client.authentication.k8s.io/v1beta1, whichever the plug-in supports</source>
        <translation>Setzen Sie exec.apiVersion auf client.authentication.k8s.io/v1 oder client.authentication.k8s.io/v1beta1, je nachdem, was das Plug-in unterstützt</translation>
    </message>
    <message>
        <source>the exec plug-in has no interactiveMode</source>
        <translation>Für das exec-Plug-in fehlt „interactiveMode“</translation>
    </message>
    <message>
        <source>Set exec.interactiveMode to Never or IfAvailable</source>
        <translation>Setzen Sie exec.interactiveMode auf Never oder IfAvailable</translation>
    </message>
    <message>
        <source>the exec plug-in&apos;s interactiveMode &quot;%1&quot; is not valid</source>
        <translation>Der interactiveMode „%1“ des exec-Plug-ins ist ungültig</translation>
    </message>
    <message>
        <source>Use Never, IfAvailable or Always</source>
        <translation>Verwenden Sie Never, IfAvailable oder Always</translation>
    </message>
    <message>
        <source>as-uid, as-groups and as-user-extra require a user to impersonate</source>
        <translation>as-uid, as-groups und as-user-extra erfordern einen Benutzer, dessen Identität angenommen wird</translation>
    </message>
    <message>
        <source>Add the field &quot;as&quot;</source>
        <translation>Fügen Sie das Feld „as“ hinzu</translation>
    </message>
    <message>
        <source>The credential plug-in is not allowed to run: %1</source>
        <translation>Das Anmelde-Plug-in darf nicht ausgeführt werden: %1</translation>
    </message>
    <message>
        <source>Reconnect and allow it, or use different credentials</source>
        <translation>Verbinden Sie den Cluster erneut und lassen Sie es zu, oder verwenden Sie andere Zugangsdaten</translation>
    </message>
    <message>
        <source>The file must contain only the token, on one line</source>
        <translation>Die Datei darf nur das Token in einer einzigen Zeile enthalten</translation>
    </message>
    <message>
        <source>user %1: client-certificate</source>
        <translation>Benutzer %1: client-certificate</translation>
    </message>
    <message>
        <source>user %1: client-key</source>
        <translation>Benutzer %1: client-key</translation>
    </message>
    <message>
        <source>Waiting up to %2 s for %1 to sign in</source>
        <translation>Warten auf die Anmeldung durch %1 (höchstens %2 s)</translation>
    </message>
    <message>
        <source>Provide the file, or correct its path in the kubeconfig</source>
        <translation>Stellen Sie die Datei bereit, oder korrigieren Sie den Pfad in der Kubeconfig</translation>
    </message>
    <message>
        <source>The client certificate is not in PEM format</source>
        <translation>Das Client-Zertifikat liegt nicht im PEM-Format vor</translation>
    </message>
    <message>
        <source>The private key is encrypted, which Kubernetes clients do not support</source>
        <translation>Der private Schlüssel ist verschlüsselt. Kubernetes-Clients unterstützen das nicht</translation>
    </message>
    <message>
        <source>The client key is not a private key in PEM format</source>
        <translation>Der Client-Schlüssel ist kein privater Schlüssel im PEM-Format</translation>
    </message>
    <message>
        <source>Decrypt the key, for example with openssl pkey</source>
        <translation>Entschlüsseln Sie den Schlüssel, zum Beispiel mit openssl pkey</translation>
    </message>
    <message>
        <source>Use a PKCS#1, PKCS#8 or SEC1 key that starts with -----BEGIN …PRIVATE KEY-----</source>
        <translation>Verwenden Sie einen PKCS#1-, PKCS#8- oder SEC1-Schlüssel, der mit -----BEGIN …PRIVATE KEY----- beginnt</translation>
    </message>
    <message>
        <source>The private key does not match the client certificate</source>
        <translation>Der private Schlüssel passt nicht zum Client-Zertifikat</translation>
    </message>
    <message>
        <source>Use the key that was created for this certificate</source>
        <translation>Verwenden Sie den Schlüssel, der für dieses Zertifikat erstellt wurde</translation>
    </message>
    <message>
        <source>The private key is not an RSA, EC or Ed25519 key</source>
        <translation>Der private Schlüssel ist kein RSA-, EC- oder Ed25519-Schlüssel</translation>
    </message>
    <message>
        <source>Use a client certificate with one of these key types</source>
        <translation>Verwenden Sie ein Client-Zertifikat mit einem dieser Schlüsseltypen</translation>
    </message>
    <message>
        <source>Quorate cannot determine which nodes serve the API. The control plane may be hosted</source>
        <translation>Quorate kann nicht ermitteln, welche Knoten die API bereitstellen. Möglicherweise ist die Control Plane gehostet</translation>
    </message>
    <message>
        <source>Ask for permission to read the Endpoints object &quot;kubernetes&quot; in the default namespace</source>
        <translation>Beantragen Sie die Leseberechtigung für das Endpoints-Objekt „kubernetes“ im Namespace „default“</translation>
    </message>
    <message>
        <source>%1 responds but cannot list the nodes, because its etcd has lost quorum</source>
        <translation>%1 antwortet, kann die Knoten aber nicht auflisten, weil etcd das Quorum verloren hat</translation>
    </message>
    <message>
        <source>Recover the control-plane nodes first (power, network, etcd). This is only required to connect a cluster for the first time</source>
        <translation>Stellen Sie zuerst die Control-Plane-Knoten wieder her (Strom, Netzwerk, etcd). Das ist nur beim ersten Verbinden eines Clusters erforderlich</translation>
    </message>
    <message>
        <source>not listed</source>
        <translation>nicht aufgeführt</translation>
    </message>
    <message>
        <source>Managed by the cluster&apos;s provider</source>
        <translation>Vom Anbieter des Clusters verwaltet</translation>
    </message>
    <message>
        <source>The kubeconfig points to %1, which is not a node address and may be a load balancer. Quorate polls each node&apos;s API server at its internal address</source>
        <translation>Die Kubeconfig verweist auf %1. Das ist keine Knotenadresse, sondern möglicherweise ein Load Balancer. Quorate fragt den API-Server jedes Knotens unter dessen interner Adresse ab</translation>
    </message>
    <message>
        <source>The etcd members are unknown, so the nodes that serve the API are counted as voters</source>
        <translation>Die etcd-Mitglieder sind unbekannt, daher gelten die Knoten mit API-Server als stimmberechtigt</translation>
    </message>
    <message>
        <source>The private key %1 does not match the certificate %2</source>
        <translation>Der private Schlüssel %1 passt nicht zum Zertifikat %2</translation>
    </message>
    <message>
        <source>%1 refers to a file outside its folder: %2</source>
        <translation>%1 verweist auf eine Datei außerhalb des eigenen Ordners: %2</translation>
    </message>
    <message>
        <source>If you trust this kubeconfig, add it to the KUBECONFIG environment variable</source>
        <translation>Wenn Sie dieser Kubeconfig vertrauen, tragen Sie sie in die Umgebungsvariable KUBECONFIG ein</translation>
    </message>
    <message>
        <source>Access to etcd requires a client certificate, its private key and the etcd CA certificate</source>
        <translation>Für den Zugriff auf etcd sind ein Client-Zertifikat, sein privater Schlüssel und das CA-Zertifikat von etcd erforderlich</translation>
    </message>
    <message>
        <source>Specify all three files, or none</source>
        <translation>Geben Sie alle drei Dateien an oder keine</translation>
    </message>
    <message>
        <source>This kubeconfig reads files on this computer. Allow it?</source>
        <translation>Diese Kubeconfig liest Dateien auf diesem Computer. Möchten Sie das zulassen?</translation>
    </message>
    <message>
        <source>Their contents may be sent to the server named in the kubeconfig.</source>
        <translation>Der Inhalt kann an den in der Kubeconfig genannten Server gesendet werden.</translation>
    </message>
    <message>
        <source>Allow file access</source>
        <translation>Dateizugriff zulassen</translation>
    </message>
    <message>
        <source>This kubeconfig reads files on this computer and may send their contents to its server: %1</source>
        <translation>Diese Kubeconfig liest Dateien auf diesem Computer und kann deren Inhalt an ihren Server senden: %1</translation>
    </message>
    <message>
        <source>To allow this, repeat the command with --accept-file FILE for each file</source>
        <translation>Um das zuzulassen, wiederholen Sie den Befehl mit --accept-file FILE für jede Datei</translation>
    </message>
    <message>
        <source>This kubeconfig runs a program to sign in. Do you trust it?</source>
        <translation>Diese Kubeconfig führt zur Anmeldung ein Programm aus. Vertrauen Sie ihm?</translation>
    </message>
    <message>
        <source>The program runs on this computer with your permissions, now and whenever its credentials expire. You will be asked again if the program or its arguments change.</source>
        <translation>Das Programm läuft mit Ihren Berechtigungen auf diesem Computer, jetzt und bei jedem Ablauf der Zugangsdaten. Wenn sich das Programm oder seine Argumente ändern, werden Sie erneut gefragt.</translation>
    </message>
    <message>
        <source>Run program</source>
        <translation>Programm ausführen</translation>
    </message>
    <message>
        <source>This kubeconfig runs a program to sign in: %1</source>
        <translation>Diese Kubeconfig führt zur Anmeldung ein Programm aus: %1</translation>
    </message>
    <message>
        <source>If you trust the program, repeat the command with --allow-plugin</source>
        <translation>Wenn Sie dem Programm vertrauen, wiederholen Sie den Befehl mit --allow-plugin</translation>
    </message>
    <message>
        <source>Use --etcd-cert, --etcd-key and --etcd-ca together</source>
        <translation>Verwenden Sie --etcd-cert, --etcd-key und --etcd-ca zusammen</translation>
    </message>
    <message>
        <source>A kubeconfig connects a Kubernetes cluster, initially read-only.</source>
        <translation>Eine Kubeconfig verbindet einen Kubernetes-Cluster, zunächst schreibgeschützt.</translation>
    </message>
    <message>
        <source>Which kubeconfig context do you want to use?</source>
        <translation>Welchen Kontext der Kubeconfig möchten Sie verwenden?</translation>
    </message>
    <message>
        <source>etcd access (optional)</source>
        <translation>etcd-Zugriff (optional)</translation>
    </message>
    <message>
        <source>With these files, Quorate reads the members, learners and leader directly from each node&apos;s etcd. They are stored in this computer&apos;s keychain.</source>
        <translation>Mit diesen Dateien liest Quorate Mitglieder, Learner und Leader direkt aus dem etcd jedes Knotens. Die Dateien werden im Schlüsselbund dieses Computers gespeichert.</translation>
    </message>
    <message>
        <source>kubeconfig of a Kubernetes cluster (or a list, as in KUBECONFIG)</source>
        <translation>Kubeconfig eines Kubernetes-Clusters (oder eine Liste wie in KUBECONFIG)</translation>
    </message>
    <message>
        <source>kubeconfig context (default: the current context)</source>
        <translation>Kontext der Kubeconfig (Standard: der aktuelle Kontext)</translation>
    </message>
    <message>
        <source>allow the kubeconfig to run its sign-in program</source>
        <translation>der Kubeconfig erlauben, ihr Anmeldeprogramm auszuführen</translation>
    </message>
    <message>
        <source>allow the kubeconfig to read this file in its folder (may be repeated)</source>
        <translation>der Kubeconfig erlauben, diese Datei in ihrem Ordner zu lesen (mehrfach möglich)</translation>
    </message>
    <message>
        <source>etcd client certificate; requires --etcd-key and --etcd-ca</source>
        <translation>etcd-Client-Zertifikat; erfordert --etcd-key und --etcd-ca</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>private key of the etcd client certificate; stored in the keychain</source>
        <translation>privater Schlüssel des etcd-Client-Zertifikats; wird im Schlüsselbund gespeichert</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Privater Schlüssel</translation>
    </message>
    <message>
        <source>CA certificate of the etcd servers</source>
        <translation>CA-Zertifikat der etcd-Server</translation>
    </message>
    <message>
        <source>Packages cannot be staged through the Kubernetes API</source>
        <translation>Über die Kubernetes-API können keine Pakete bereitgestellt werden</translation>
    </message>
    <message>
        <source>Copy the package to the nodes manually</source>
        <translation>Kopieren Sie das Paket manuell auf die Knoten</translation>
    </message>
    <message>
        <source>%1 in namespace %2</source>
        <translation>%1 im Namespace %2</translation>
    </message>
    <message>
        <source>The API server did not report this user&apos;s permissions</source>
        <translation>Der API-Server hat die Berechtigungen dieses Benutzers nicht gemeldet</translation>
    </message>
    <message>
        <source>The permission &quot;%1&quot; has not been checked yet</source>
        <translation>Die Berechtigung „%1“ wurde noch nicht geprüft</translation>
    </message>
    <message>
        <source>This user lacks the permission &quot;%1&quot;</source>
        <translation>Diesem Benutzer fehlt die Berechtigung „%1“</translation>
    </message>
    <message>
        <source>This user lacks the permission &quot;%1&quot; (%2)</source>
        <translation>Diesem Benutzer fehlt die Berechtigung „%1“ (%2)</translation>
    </message>
    <message>
        <source>The API server was temporarily unresponsive</source>
        <translation>Der API-Server hat vorübergehend nicht geantwortet</translation>
    </message>
    <message>
        <source>not confirmed by the cluster</source>
        <translation>vom Cluster nicht bestätigt</translation>
    </message>
    <message>
        <source>The node has no API server, so its kubelet&apos;s state is shown</source>
        <translation>Der Knoten hat keinen API-Server, daher wird der Zustand seines Kubelets angezeigt</translation>
    </message>
    <message>
        <source>etcd slow to respond</source>
        <translation>etcd antwortet langsam</translation>
    </message>
    <message>
        <source>Low on memory</source>
        <translation>Wenig Arbeitsspeicher</translation>
    </message>
    <message>
        <source>Low on disk space</source>
        <translation>Wenig Speicherplatz</translation>
    </message>
    <message>
        <source>Low on process IDs</source>
        <translation>Wenige freie Prozess-IDs</translation>
    </message>
    <message>
        <source>The network is not configured</source>
        <translation>Das Netzwerk ist nicht konfiguriert</translation>
    </message>
    <message>
        <source>The kubelet has not reported yet</source>
        <translation>Das Kubelet hat sich noch nicht gemeldet</translation>
    </message>
    <message>
        <source>The kubelet has stopped reporting</source>
        <translation>Das Kubelet meldet sich nicht mehr</translation>
    </message>
    <message>
        <source>The kubelet is not ready</source>
        <translation>Das Kubelet ist nicht bereit</translation>
    </message>
    <message>
        <source>Not a voter in etcd</source>
        <translation>In etcd nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>Cordoned: accepts no new pods</source>
        <translation>Gesperrt: nimmt keine neuen Pods an</translation>
    </message>
    <message>
        <source>an etcd client certificate or a confirmed voter list</source>
        <translation>ein etcd-Client-Zertifikat oder eine bestätigte Liste der stimmberechtigten Knoten</translation>
    </message>
    <message>
        <source>The node list is unavailable, so the nodes that serve the API are counted as voters</source>
        <translation>Die Knotenliste ist nicht verfügbar, daher gelten die Knoten mit API-Server als stimmberechtigt</translation>
    </message>
    <message>
        <source>The API server does not list its own node</source>
        <translation>Der API-Server führt seinen eigenen Knoten nicht auf</translation>
    </message>
    <message>
        <source>The API server is slow to respond</source>
        <translation>Der API-Server antwortet langsam</translation>
    </message>
    <message>
        <source>etcd is not responding</source>
        <translation>etcd antwortet nicht</translation>
    </message>
    <message>
        <source>etcd on this node has lost quorum</source>
        <translation>etcd auf diesem Knoten hat das Quorum verloren</translation>
    </message>
    <message>
        <source>The API server&apos;s etcd check fails</source>
        <translation>Die etcd-Prüfung des API-Servers schlägt fehl</translation>
    </message>
    <message>
        <source>The livez check fails</source>
        <translation>Die livez-Prüfung schlägt fehl</translation>
    </message>
    <message>
        <source>etcd on this node has no leader</source>
        <translation>etcd auf diesem Knoten hat keinen Leader</translation>
    </message>
    <message>
        <source>The API server is shutting down</source>
        <translation>Der API-Server wird heruntergefahren</translation>
    </message>
    <message>
        <source>The readyz check fails</source>
        <translation>Die readyz-Prüfung schlägt fehl</translation>
    </message>
    <message>
        <source>etcd reports that it is unhealthy</source>
        <translation>etcd meldet einen fehlerhaften Zustand</translation>
    </message>
    <message>
        <source>Cannot query etcd directly (%1)</source>
        <translation>etcd kann nicht direkt abgefragt werden (%1)</translation>
    </message>
    <message>
        <source>etcd has raised an alarm</source>
        <translation>etcd hat einen Alarm ausgelöst</translation>
    </message>
    <message>
        <source>%1 has not listed the nodes yet</source>
        <translation>%1 hat die Knoten noch nicht aufgelistet</translation>
    </message>
    <message>
        <source>Check the name. The node may have been removed</source>
        <translation>Prüfen Sie den Namen. Möglicherweise wurde der Knoten entfernt</translation>
    </message>
    <message>
        <source>The API server returned a node without a name</source>
        <translation>Der API-Server hat einen Knoten ohne Namen zurückgegeben</translation>
    </message>
    <message>
        <source>The API server returned a lease without a name</source>
        <translation>Der API-Server hat eine Lease ohne Namen zurückgegeben</translation>
    </message>
    <message>
        <source>No API server is known for this cluster</source>
        <translation>Für diesen Cluster ist kein API-Server bekannt</translation>
    </message>
    <message>
        <source>The kubeconfig points to %1, which is not a node address and may be a load balancer. Only a node&apos;s own API server can report on its etcd. Allow this computer to reach %2 on port %3 directly</source>
        <translation>Die Kubeconfig verweist auf %1. Das ist keine Knotenadresse, sondern möglicherweise ein Load Balancer. Nur der API-Server eines Knotens kann den Zustand seines etcd melden. Erlauben Sie diesem Computer den direkten Zugriff auf %2, Port %3</translation>
    </message>
    <message>
        <source>The API server returned an object of kind %1 without a name</source>
        <translation>Der API-Server hat ein Objekt der Art %1 ohne Namen zurückgegeben</translation>
    </message>
    <message numerus="yes">
        <source>The rollout exceeded its progress deadline (%1 of %n new instances available)</source>
        <comment>The rollout exceeded its progress deadline (%1 of %n new instance available)</comment>
        <translation>
            <numerusform>Der Rollout hat sein Zeitlimit überschritten (%1 von %n neuen Instanz verfügbar)</numerusform>
            <numerusform>Der Rollout hat sein Zeitlimit überschritten (%1 von %n neuen Instanzen verfügbar)</numerusform>
        </translation>
    </message>
    <message>
        <source>Waiting for the rollout to start</source>
        <translation>Warten auf den Beginn des Rollouts</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n instances updated</source>
        <comment>%1 of %n instance updated</comment>
        <translation>
            <numerusform>%1 von %n Instanz aktualisiert</numerusform>
            <numerusform>%1 von %n Instanzen aktualisiert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n old instances terminating</source>
        <comment>%n old instance terminating</comment>
        <translation>
            <numerusform>%n alte Instanz wird beendet</numerusform>
            <numerusform>%n alte Instanzen werden beendet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n new instances available</source>
        <comment>%1 of %n new instance available</comment>
        <translation>
            <numerusform>%1 von %n neuen Instanz verfügbar</numerusform>
            <numerusform>%1 von %n neuen Instanzen verfügbar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n instances updated and available</source>
        <comment>%n instance updated and available</comment>
        <translation>
            <numerusform>%n Instanz aktualisiert und verfügbar</numerusform>
            <numerusform>%n Instanzen aktualisiert und verfügbar</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Disruption budget %1 requires %2 of %n pods to stay healthy (healthy now: %3)</source>
        <comment>Disruption budget %1 requires %2 of %n pod to stay healthy (healthy now: %3)</comment>
        <translation>
            <numerusform>Das Disruption Budget %1 verlangt, dass %2 von %n Pod verfügbar bleibt (derzeit verfügbar: %3)</numerusform>
            <numerusform>Das Disruption Budget %1 verlangt, dass %2 von %n Pods verfügbar bleiben (derzeit verfügbar: %3)</numerusform>
        </translation>
    </message>
    <message>
        <source>The credentials for this cluster are not stored on this computer</source>
        <translation>Die Zugangsdaten für diesen Cluster sind auf diesem Computer nicht gespeichert</translation>
    </message>
    <message>
        <source>Reconnect the cluster with its kubeconfig</source>
        <translation>Verbinden Sie den Cluster erneut mit seiner Kubeconfig</translation>
    </message>
    <message>
        <source>The maintenance lease cannot be written in the namespace &quot;%1&quot;: %2</source>
        <translation>Die Wartungssperre kann im Namespace „%1“ nicht geschrieben werden: %2</translation>
    </message>
    <message>
        <source>Grant this user permission to get, create and update leases in that namespace, or choose another namespace for the lease when you reconnect. All operators must use the same one</source>
        <translation>Erteilen Sie diesem Benutzer die Berechtigungen get, create und update für Leases in diesem Namespace, oder wählen Sie beim erneuten Verbinden einen anderen Namespace. Alle Administratoren müssen denselben verwenden</translation>
    </message>
    <message>
        <source>Choose a writable folder with enough free space</source>
        <translation>Wählen Sie einen beschreibbaren Ordner mit genügend freiem Speicherplatz</translation>
    </message>
    <message>
        <source>the data cannot be flushed to disk</source>
        <translation>die Daten können nicht auf den Datenträger geschrieben werden</translation>
    </message>
    <message>
        <source>The downloaded backup does not match the checksum that the node reported</source>
        <translation>Die heruntergeladene Sicherung stimmt nicht mit der vom Knoten gemeldeten Prüfsumme überein</translation>
    </message>
    <message>
        <source>Create the backup again</source>
        <translation>Erstellen Sie die Sicherung erneut</translation>
    </message>
    <message>
        <source>The node does not list backup %1</source>
        <translation>Die Sicherung %1 ist auf dem Knoten nicht aufgeführt</translation>
    </message>
    <message>
        <source>the folder cannot be created</source>
        <translation>der Ordner kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>Downloading the backup and its key</source>
        <translation>Die Sicherung und ihr Schlüssel werden heruntergeladen</translation>
    </message>
    <message>
        <source>Saved as %1</source>
        <translation>Gespeichert als %1</translation>
    </message>
    <message>
        <source>The backup was created but could not be downloaded</source>
        <translation>Die Sicherung wurde erstellt, konnte aber nicht heruntergeladen werden</translation>
    </message>
    <message>
        <source>an ID of 1 to %1 characters</source>
        <translation>eine ID mit 1 bis %1 Zeichen</translation>
    </message>
    <message>
        <source>a non-negative number</source>
        <translation>eine nicht negative Zahl</translation>
    </message>
    <message>
        <source>64 hex digits</source>
        <translation>64 Hexadezimalziffern</translation>
    </message>
    <message>
        <source>a number from 0 to %1</source>
        <translation>eine Zahl von 0 bis %1</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>at most %1 elements</source>
        <translation>höchstens %1 Elemente</translation>
    </message>
    <message>
        <source>a number from 1 to %1</source>
        <translation>eine Zahl von 1 bis %1</translation>
    </message>
    <message>
        <source>running, succeeded or failed</source>
        <translation>running, succeeded oder failed</translation>
    </message>
    <message>
        <source>The operation failed on the node</source>
        <translation>Der Vorgang ist auf dem Knoten fehlgeschlagen</translation>
    </message>
    <message>
        <source>16 to %1 printable characters</source>
        <translation>16 bis %1 druckbare Zeichen</translation>
    </message>
    <message>
        <source>no duplicate members</source>
        <translation>keine doppelten Mitglieder</translation>
    </message>
    <message>
        <source>a value no greater than the length</source>
        <translation>ein Wert, der die Länge nicht überschreitet</translation>
    </message>
    <message>
        <source>a lease or null</source>
        <translation>eine Sperre oder null</translation>
    </message>
    <message>
        <source>Contact the holder, or wait. Unless it is renewed, the lease expires in %1</source>
        <translation>Wenden Sie sich an den Inhaber oder warten Sie. Ohne Verlängerung läuft die Sperre in %1 ab</translation>
    </message>
    <message>
        <source>The node granted the maintenance lease but reports a different holder</source>
        <translation>Der Knoten hat die Wartungssperre erteilt, meldet aber einen anderen Inhaber</translation>
    </message>
    <message>
        <source>The node at this address identifies itself as &quot;%1&quot;, not &quot;%2&quot;</source>
        <translation>Der Knoten unter dieser Adresse meldet sich als „%1“ statt als „%2“</translation>
    </message>
    <message>
        <source>Correct the node addresses of this cluster</source>
        <translation>Korrigieren Sie die Knotenadressen dieses Clusters</translation>
    </message>
    <message>
        <source>Operation %1 was not found on any node</source>
        <translation>Der Vorgang %1 wurde auf keinem Knoten gefunden</translation>
    </message>
    <message>
        <source>The backup needs a folder on this computer</source>
        <translation>Für die Sicherung ist ein Ordner auf diesem Computer erforderlich</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Wählen Sie einen Ordner</translation>
    </message>
    <message>
        <source>&quot;%1&quot; cannot be sent to a node</source>
        <translation>„%1“ kann nicht an einen Knoten gesendet werden</translation>
    </message>
    <message>
        <source>cluster certificate</source>
        <translation>Clusterzertifikat</translation>
    </message>
    <message>
        <source>Refresh to see the current certificate, then start again</source>
        <translation>Aktualisieren Sie die Ansicht, um das aktuelle Zertifikat zu sehen, und beginnen Sie erneut</translation>
    </message>
    <message>
        <source>all users of the cluster</source>
        <translation>alle Benutzer des Clusters</translation>
    </message>
    <message>
        <source>users who open %1 directly</source>
        <translation>Benutzer, die %1 direkt öffnen</translation>
    </message>
    <message>
        <source>node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>The cluster requires a password</source>
        <translation>Der Cluster erfordert ein Passwort</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Sign in with a different user name or password</source>
        <translation>Melden Sie sich mit einem anderen Benutzernamen oder Passwort an</translation>
    </message>
    <message>
        <source>The cluster has no node &quot;%1&quot;</source>
        <translation>Der Cluster hat keinen Knoten „%1“</translation>
    </message>
    <message>
        <source>The cluster has no nodes</source>
        <translation>Der Cluster hat keine Knoten</translation>
    </message>
    <message>
        <source>one certificate in PEM format</source>
        <translation>genau ein Zertifikat im PEM-Format</translation>
    </message>
    <message>
        <source>standalone, primary or replica</source>
        <translation>standalone, primary oder replica</translation>
    </message>
    <message>
        <source>Fix the problem, then test again</source>
        <translation>Beheben Sie das Problem und wiederholen Sie den Test</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 instances use the old properties until the service is redeployed</source>
        <comment>%n of %1 instances uses the old properties until the service is redeployed</comment>
        <translation>
            <numerusform>%n von %1 Instanzen verwendet die alten Eigenschaften, bis der Dienst neu ausgerollt wird</numerusform>
            <numerusform>%n von %1 Instanzen verwenden die alten Eigenschaften, bis der Dienst neu ausgerollt wird</numerusform>
        </translation>
    </message>
    <message>
        <source>Properties</source>
        <translation>Eigenschaften</translation>
    </message>
    <message>
        <source>The node rejected the package: %1</source>
        <translation>Der Knoten hat das Paket abgelehnt: %1</translation>
    </message>
    <message>
        <source>no reason given</source>
        <translation>kein Grund angegeben</translation>
    </message>
    <message>
        <source>Download the package again from its publisher</source>
        <translation>Laden Sie das Paket erneut beim Herausgeber herunter</translation>
    </message>
    <message>
        <source>The node has a different file with this name</source>
        <translation>Auf dem Knoten gibt es eine andere Datei mit diesem Namen</translation>
    </message>
    <message>
        <source>Remove that file from the node, then stage the package again</source>
        <translation>Entfernen Sie diese Datei vom Knoten und stellen Sie das Paket erneut bereit</translation>
    </message>
    <message>
        <source>a time after the start</source>
        <translation>eine Zeit nach dem Beginn</translation>
    </message>
    <message>
        <source>This cluster type does not support this feature</source>
        <translation>Dieser Clustertyp unterstützt diese Funktion nicht</translation>
    </message>
    <message>
        <source>I have taken a snapshot of every node. (Quorate cannot verify this.)</source>
        <translation>Ich habe von jedem Knoten einen Snapshot erstellt. (Quorate kann das nicht überprüfen.)</translation>
    </message>
    <message>
        <source>This version of Quorate does not support the check &quot;%1&quot;</source>
        <translation>Diese Version von Quorate unterstützt die Prüfung „%1“ nicht</translation>
    </message>
    <message>
        <source>%1 reports the state &quot;%2&quot;</source>
        <translation>%1 meldet den Zustand „%2“</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 antwortet nicht</translation>
    </message>
    <message>
        <source>No nodes are known</source>
        <translation>Es sind keine Knoten bekannt</translation>
    </message>
    <message numerus="yes">
        <source>%n of %n nodes ready</source>
        <comment>%n of %n node ready</comment>
        <translation>
            <numerusform>%n von %n Knoten bereit</numerusform>
            <numerusform>%n von %n Knoten bereit</numerusform>
        </translation>
    </message>
    <message>
        <source>No voters are known</source>
        <translation>Es sind keine stimmberechtigten Knoten bekannt</translation>
    </message>
    <message>
        <source>The cluster has only one node and is unavailable while that node is offline</source>
        <translation>Der Cluster hat nur einen Knoten und ist nicht verfügbar, solange dieser offline ist</translation>
    </message>
    <message>
        <source>The availability rules are still met with one node offline</source>
        <translation>Die Verfügbarkeitsregeln bleiben erfüllt, wenn ein Knoten offline ist</translation>
    </message>
    <message>
        <source>Taking a node offline would leave too few for the rule &quot;%1&quot;</source>
        <translation>Geht ein Knoten offline, bleiben zu wenige für die Regel „%1“</translation>
    </message>
    <message>
        <source>Voters ready with one node offline: %1 of %2 (%3 required)</source>
        <translation>Ohne einen Knoten: %1 von %2 Stimmen (%3 nötig)</translation>
    </message>
    <message>
        <source>Known voters ready with one node offline: %1 of %2 (%3 required)</source>
        <translation>Ohne einen Knoten: %1 von %2 bekannten Stimmen (%3 nötig)</translation>
    </message>
    <message>
        <source>Too few nodes are responding to compare their reports</source>
        <translation>Es antworten zu wenige Knoten, um ihre Angaben zu vergleichen</translation>
    </message>
    <message>
        <source>All nodes report the same members and leader</source>
        <translation>Mitglieder und Leader stimmen überall überein</translation>
    </message>
    <message>
        <source>%1 is cordoned</source>
        <translation>%1 ist für neue Pods gesperrt</translation>
    </message>
    <message>
        <source>No node is busy with another operation</source>
        <translation>Auf keinem Knoten läuft ein anderer Vorgang</translation>
    </message>
    <message>
        <source>A cluster of %1 voters tolerates no more failures than a cluster of %2</source>
        <translation>Ein Cluster mit %1 Stimmen verkraftet nicht mehr Ausfälle als einer mit %2</translation>
    </message>
    <message numerus="yes">
        <source>%n voters</source>
        <comment>%n voter</comment>
        <translation>
            <numerusform>%n stimmberechtigter Knoten</numerusform>
            <numerusform>%n stimmberechtigte Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>No node has reported its version</source>
        <translation>Kein Knoten hat seine Version gemeldet</translation>
    </message>
    <message>
        <source>All nodes run the same version</source>
        <translation>Alle Knoten haben dieselbe Version</translation>
    </message>
    <message>
        <source>The remaining nodes run the same version</source>
        <translation>Die verbleibenden Knoten haben dieselbe Version</translation>
    </message>
    <message>
        <source>The nodes run different versions: %1</source>
        <translation>Die Knoten haben unterschiedliche Versionen: %1</translation>
    </message>
    <message>
        <source>The backup and its key have been downloaded</source>
        <translation>Die Sicherung und ihr Schlüssel wurden heruntergeladen</translation>
    </message>
    <message>
        <source>The run will create and download a backup first</source>
        <translation>Der Lauf erstellt zuerst eine Sicherung und lädt sie herunter</translation>
    </message>
    <message>
        <source>This run has not downloaded a backup and its key yet</source>
        <translation>Dieser Lauf hat noch keine Sicherung mit Schlüssel heruntergeladen</translation>
    </message>
    <message>
        <source>Quorate cannot verify that snapshots exist</source>
        <translation>Quorate kann nicht überprüfen, ob Snapshots vorhanden sind</translation>
    </message>
    <message>
        <source>%1 has not responded yet</source>
        <translation>%1 hat noch nicht geantwortet</translation>
    </message>
    <message>
        <source>The package is not staged on %1</source>
        <translation>Das Paket ist auf %1 nicht bereitgestellt</translation>
    </message>
    <message>
        <source>%1 rejected the package: %2</source>
        <translation>%1 hat das Paket abgelehnt: %2</translation>
    </message>
    <message>
        <source>%1 has not verified the package</source>
        <translation>%1 hat das Paket nicht verifiziert</translation>
    </message>
    <message>
        <source>The package on %1 has a different SHA-256</source>
        <translation>Das Paket auf %1 hat eine andere SHA-256-Prüfsumme</translation>
    </message>
    <message>
        <source>No node reports an error</source>
        <translation>Kein Knoten meldet einen Fehler</translation>
    </message>
    <message>
        <source>%1 reports: %2</source>
        <translation>%1 meldet: %2</translation>
    </message>
    <message>
        <source>No node has an obsolete activation file</source>
        <translation>Kein Knoten hat eine veraltete Aktivierungsdatei</translation>
    </message>
    <message>
        <source>No installation has a pending or failed verification</source>
        <translation>Keine offene oder fehlgeschlagene Verifizierung</translation>
    </message>
    <message>
        <source>The last installation on %1 failed verification</source>
        <translation>Die Verifizierung der letzten Installation auf %1 ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>The last installation on %1 is still being verified</source>
        <translation>Die letzte Installation auf %1 wird noch verifiziert</translation>
    </message>
    <message>
        <source>%1 reports an unknown verification state: &quot;%2&quot;</source>
        <translation>%1 meldet einen unbekannten Verifizierungsstatus: „%2“</translation>
    </message>
    <message>
        <source>The target version is unknown</source>
        <translation>Die Zielversion ist unbekannt</translation>
    </message>
    <message>
        <source>Every node has a supported path to %1</source>
        <translation>Für jeden Knoten gibt es einen unterstützten Pfad zu %1</translation>
    </message>
    <message>
        <source>%1 does not report its version</source>
        <translation>%1 meldet seine Version nicht</translation>
    </message>
    <message>
        <source>%1 was upgraded, but runs %2 instead of %3</source>
        <translation>%1 wurde aktualisiert, läuft aber mit %2 statt mit %3</translation>
    </message>
    <message>
        <source>%1 runs %2, which is newer than %3</source>
        <translation>%1 läuft mit %2 und ist damit neuer als %3</translation>
    </message>
    <message>
        <source>%1 runs %2, and there is no tested path from that version to %3</source>
        <translation>%1 läuft mit %2. Von dieser Version gibt es keinen getesteten Pfad zu %3</translation>
    </message>
    <message>
        <source>No package is selected</source>
        <translation>Es ist kein Paket ausgewählt</translation>
    </message>
    <message>
        <source>%1 is staged and verified on every node that needs it</source>
        <translation>%1 ist auf allen Knoten, die es benötigen, bereitgestellt und verifiziert</translation>
    </message>
    <message>
        <source>No node needs %1: all of them already run %2</source>
        <translation>Kein Knoten benötigt %1: Alle laufen bereits mit %2</translation>
    </message>
    <message>
        <source>Every node has at least %1 free</source>
        <translation>Auf jedem Knoten sind mindestens %1 frei</translation>
    </message>
    <message>
        <source>%1 does not report its free disk space</source>
        <translation>%1 meldet seinen freien Speicherplatz nicht</translation>
    </message>
    <message>
        <source>%1 has %2 free, but needs %3</source>
        <translation>Auf %1 sind %2 frei, benötigt werden %3</translation>
    </message>
    <message>
        <source>must be within the range given in &quot;to&quot;</source>
        <translation>muss in dem Bereich liegen, der unter „to“ angegeben ist</translation>
    </message>
    <message>
        <source>must have 1 to %1 entries</source>
        <translation>muss 1 bis %1 Einträge haben</translation>
    </message>
    <message>
        <source>&quot;%1&quot; appears more than once</source>
        <translation>„%1“ kommt mehrfach vor</translation>
    </message>
    <message>
        <source>must have at most %1 entries</source>
        <translation>darf höchstens %1 Einträge haben</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is reserved or already in use</source>
        <translation>„%1“ ist reserviert oder wird bereits verwendet</translation>
    </message>
    <message>
        <source>the check &quot;%1&quot; has no parameters</source>
        <translation>die Prüfung „%1“ hat keine Parameter</translation>
    </message>
    <message>
        <source>unknown value &quot;%1&quot;; expected %2</source>
        <translation>unbekannter Wert „%1“; erwartet: %2</translation>
    </message>
    <message>
        <source>missing; expected %1</source>
        <translation>fehlt; erwartet: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a parameter of type %2</source>
        <translation>„%1“ muss ein Parameter vom Typ %2 sein</translation>
    </message>
    <message>
        <source>must name a parameter, such as $running-version</source>
        <translation>muss einen Parameter nennen, etwa $running-version</translation>
    </message>
    <message>
        <source>must be between 10 s and 60 min</source>
        <translation>muss zwischen 10 s und 60 min liegen</translation>
    </message>
    <message>
        <source>must name a parameter, such as $version, and needs-package must be false</source>
        <translation>muss einen Parameter nennen, etwa $version, und needs-package muss false sein</translation>
    </message>
    <message>
        <source>%1 contains more than %2 procedures</source>
        <translation>%1 enthält mehr als %2 Verfahren</translation>
    </message>
    <message>
        <source>Move unused procedures out of this folder</source>
        <translation>Verschieben Sie nicht verwendete Verfahren aus diesem Ordner</translation>
    </message>
    <message>
        <source>Correct the file and try again</source>
        <translation>Korrigieren Sie die Datei und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>Two procedures have the ID &quot;%1&quot;</source>
        <translation>Zwei Verfahren haben die ID „%1“</translation>
    </message>
    <message>
        <source>Give the procedure in %1 a unique ID</source>
        <translation>Geben Sie dem Verfahren in %1 eine eindeutige ID</translation>
    </message>
    <message>
        <source>is not a valid regular expression: %1</source>
        <translation>ist kein gültiger regulärer Ausdruck: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not defined under &quot;values&quot;</source>
        <translation>„%1“ ist unter „values“ nicht definiert</translation>
    </message>
    <message>
        <source>uses &quot;%1&quot; before a step has captured it</source>
        <translation>verwendet „%1“, bevor ein Schritt den Wert erfasst hat</translation>
    </message>
    <message>
        <source>&quot;{%1}&quot; is not defined under &quot;parameters&quot;</source>
        <translation>„{%1}“ ist unter „parameters“ nicht definiert</translation>
    </message>
    <message>
        <source>must not contain a captured value</source>
        <translation>darf keinen erfassten Wert enthalten</translation>
    </message>
    <message>
        <source>must name an action of this system that has only a check</source>
        <translation>muss eine Aktion dieses Systems nennen, die nur einen check hat</translation>
    </message>
    <message>
        <source>must start with https:// or http://</source>
        <translation>muss mit https:// oder http:// beginnen</translation>
    </message>
    <message>
        <source>installs a version, so the procedure needs a package or a target</source>
        <translation>installiert eine Version, daher benötigt das Verfahren ein Paket oder „target“</translation>
    </message>
    <message>
        <source>requires takes-node-away: true</source>
        <translation>erfordert takes-node-away: true</translation>
    </message>
    <message>
        <source>requires a group in parentheses, and a run step with &quot;capture&quot;</source>
        <translation>erfordert eine Gruppe in Klammern und einen run-Schritt mit „capture“</translation>
    </message>
    <message>
        <source>allowed only in steps of type %1</source>
        <translation>nur in Schritten vom Typ %1 zulässig</translation>
    </message>
    <message>
        <source>must end with an unconditional wait-all-ready</source>
        <translation>muss mit einem wait-all-ready ohne Bedingung enden</translation>
    </message>
    <message>
        <source>stops something during an outage, so it must open a cleanup task with &quot;opens&quot;</source>
        <translation>stoppt etwas während einer Betriebsunterbrechung und muss daher mit „opens“ eine Aufräumaufgabe öffnen</translation>
    </message>
    <message>
        <source>cannot pass during an outage; move it before the block</source>
        <translation>kann während einer Betriebsunterbrechung nicht bestanden werden; verschieben Sie den Schritt vor den Block</translation>
    </message>
    <message>
        <source>waits for one node before the others are started; move it to a later block</source>
        <translation>wartet auf einen Knoten, bevor die anderen gestartet sind; verschieben Sie den Schritt in einen späteren Block</translation>
    </message>
    <message>
        <source>must be the last step of the outage, outside on-nodes</source>
        <translation>muss der letzte Schritt der Betriebsunterbrechung sein, außerhalb von on-nodes</translation>
    </message>
    <message>
        <source>waits while the cleanup task &quot;%1&quot; is still open</source>
        <translation>wartet, während die Aufräumaufgabe „%1“ noch offen ist</translation>
    </message>
    <message>
        <source>cannot run while the product is upgrading the other nodes</source>
        <translation>kann nicht ausgeführt werden, während das Produkt die anderen Knoten aktualisiert</translation>
    </message>
    <message>
        <source>takes the node offline in a spread block, so it must install a version</source>
        <translation>nimmt den Knoten in einem spread-Block außer Betrieb und muss daher eine Version installieren</translation>
    </message>
    <message>
        <source>must follow a step that takes the node offline and installs a version</source>
        <translation>muss auf einen Schritt folgen, der den Knoten außer Betrieb nimmt und eine Version installiert</translation>
    </message>
    <message>
        <source>takes a node offline without waiting for it; add an unconditional wait-back after the last such step</source>
        <translation>nimmt einen Knoten außer Betrieb, ohne auf ihn zu warten; fügen Sie nach dem letzten solchen Schritt ein wait-back ohne Bedingung ein</translation>
    </message>
    <message>
        <source>opens the cleanup task &quot;%1&quot; for each node, so it must also close it</source>
        <translation>öffnet die Aufräumaufgabe „%1“ für jeden Knoten und muss sie daher auch schließen</translation>
    </message>
    <message>
        <source>disables something on each node; add an unconditional &quot;%1&quot; step after it</source>
        <translation>deaktiviert etwas auf jedem Knoten; fügen Sie danach einen Schritt „%1“ ohne Bedingung ein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not defined under &quot;obligations&quot;</source>
        <translation>„%1“ ist unter „obligations“ nicht definiert</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is closed before it is opened</source>
        <translation>„%1“ wird vor dem Öffnen geschlossen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be both opened and closed in on-nodes blocks</source>
        <translation>„%1“ muss in on-nodes-Blöcken sowohl geöffnet als auch geschlossen werden</translation>
    </message>
    <message>
        <source>must not depend on a captured value</source>
        <translation>darf nicht von einem erfassten Wert abhängen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be opened and closed in the same &quot;each&quot; block, or outside any &quot;each&quot; block</source>
        <translation>„%1“ muss im selben each-Block oder außerhalb aller each-Blöcke geöffnet und geschlossen werden</translation>
    </message>
    <message>
        <source>takes the node offline, so it needs a quorum check (do: gate) before it</source>
        <translation>nimmt den Knoten außer Betrieb und benötigt daher davor eine Quorumprüfung (do: gate)</translation>
    </message>
    <message>
        <source>disconnects the users of %1, so users.cut-off must be true</source>
        <translation>trennt die Benutzer von %1, daher muss users.cut-off true sein</translation>
    </message>
    <message>
        <source>cannot follow the wait-all-ready that ends this block</source>
        <translation>darf nicht auf das wait-all-ready folgen, das diesen Block beendet</translation>
    </message>
    <message>
        <source>allowed only in an each, on-nodes, outage or spread block</source>
        <translation>nur in einem each-, on-nodes-, outage- oder spread-Block zulässig</translation>
    </message>
    <message>
        <source>ends this block, so it must be unconditional</source>
        <translation>beendet diesen Block und darf daher keine Bedingung haben</translation>
    </message>
    <message>
        <source>no step opens the cleanup task &quot;%1&quot;</source>
        <translation>kein Schritt öffnet die Aufräumaufgabe „%1“</translation>
    </message>
    <message>
        <source>no step closes the cleanup task &quot;%1&quot;</source>
        <translation>kein Schritt schließt die Aufräumaufgabe „%1“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not defined under &quot;parameters&quot;</source>
        <translation>„%1“ ist unter „parameters“ nicht definiert</translation>
    </message>
    <message>
        <source>the parameter &quot;%1&quot; has the wrong type for this field</source>
        <translation>der Parameter „%1“ hat für dieses Feld den falschen Typ</translation>
    </message>
    <message>
        <source>requires a system with a system definition</source>
        <translation>erfordert ein System mit Systemdefinition</translation>
    </message>
    <message>
        <source>requires a package, but needs-package is false</source>
        <translation>erfordert ein Paket, aber needs-package ist false</translation>
    </message>
    <message>
        <source>creates a backup, so wants-backup must be true</source>
        <translation>erstellt eine Sicherung, daher muss wants-backup true sein</translation>
    </message>
    <message>
        <source>must be &quot;run&quot;, with the name of one of this system&apos;s actions</source>
        <translation>muss „run“ sein, mit dem Namen einer Aktion dieses Systems</translation>
    </message>
    <message>
        <source>applies to a single node, so it must be in an each or on-one block</source>
        <translation>betrifft einen einzelnen Knoten und muss daher in einem each- oder on-one-Block stehen</translation>
    </message>
    <message>
        <source>is evaluated on a node, so it must be in an each or on-one block</source>
        <translation>wird auf einem Knoten ausgewertet und muss daher in einem each- oder on-one-Block stehen</translation>
    </message>
    <message>
        <source>depends on a node&apos;s facts, so it must be in a block that selects nodes</source>
        <translation>hängt von den Eigenschaften eines Knotens ab und muss daher in einem Block stehen, der Knoten auswählt</translation>
    </message>
    <message>
        <source>takes a voter offline, so it must be in an each block</source>
        <translation>nimmt einen stimmberechtigten Knoten außer Betrieb und muss daher in einem each-Block stehen</translation>
    </message>
    <message>
        <source>must be shorter than &quot;limit&quot;</source>
        <translation>muss kürzer als „limit“ sein</translation>
    </message>
    <message>
        <source>must be longer than 0 s</source>
        <translation>muss länger als 0 s sein</translation>
    </message>
    <message>
        <source>the procedure has more than %1 steps</source>
        <translation>das Verfahren hat mehr als %1 Schritte</translation>
    </message>
    <message>
        <source>must have at least one step</source>
        <translation>muss mindestens einen Schritt haben</translation>
    </message>
    <message>
        <source>must name a text parameter, such as $primary</source>
        <translation>muss einen Textparameter nennen, etwa $primary</translation>
    </message>
    <message>
        <source>an outage block can contain only steps and on-nodes blocks</source>
        <translation>ein outage-Block darf nur Schritte und on-nodes-Blöcke enthalten</translation>
    </message>
    <message>
        <source>repeat blocks cannot be nested</source>
        <translation>repeat-Blöcke dürfen nicht verschachtelt werden</translation>
    </message>
    <message>
        <source>only a repeat block can be nested in another block</source>
        <translation>nur ein repeat-Block darf in einem anderen Block stehen</translation>
    </message>
    <message>
        <source>a repeat block must be in an each block</source>
        <translation>ein repeat-Block muss in einem each-Block stehen</translation>
    </message>
    <message>
        <source>requires users.cut-off to be true, and a system with a system definition</source>
        <translation>erfordert users.cut-off: true und ein System mit Systemdefinition</translation>
    </message>
    <message>
        <source>a block must have exactly one key, such as once, each, on-one or repeat</source>
        <translation>ein Block muss genau einen Schlüssel haben, etwa once, each, on-one oder repeat</translation>
    </message>
    <message>
        <source>must be a block: %1</source>
        <translation>muss ein Block sein: %1</translation>
    </message>
    <message>
        <source>must have at least one block</source>
        <translation>muss mindestens einen Block haben</translation>
    </message>
    <message>
        <source>Sign in to {node} over SSH as the administrator. Run the upgrade script on the staged package {package}, and wait for it to finish.</source>
        <translation>Melden Sie sich über SSH als Administrator bei {node} an. Führen Sie das Upgrade-Skript mit dem bereitgestellten Paket {package} aus und warten Sie, bis es beendet ist.</translation>
    </message>
    <message>
        <source>any ready node</source>
        <extracomment>Replaces {node} after a preposition: &quot;Create a backup on any ready node&quot;.</extracomment>
        <translation>einem beliebigen betriebsbereiten Knoten</translation>
    </message>
    <message>
        <source>%1 does not report the fact &quot;%2&quot;</source>
        <translation>%1 meldet die Eigenschaft „%2“ nicht</translation>
    </message>
    <message>
        <source>Make sure that the node is reachable, then plan again</source>
        <translation>Stellen Sie sicher, dass der Knoten erreichbar ist, und planen Sie dann neu</translation>
    </message>
    <message>
        <source>%1 is not ready, so Quorate cannot tell whether it has the role &quot;%2&quot;</source>
        <translation>%1 ist nicht bereit. Daher kann Quorate nicht feststellen, ob der Knoten die Rolle „%2“ hat</translation>
    </message>
    <message>
        <source>Return the node to service, then plan again</source>
        <translation>Nehmen Sie den Knoten wieder in Betrieb und planen Sie dann neu</translation>
    </message>
    <message>
        <source>The parameter &quot;%1&quot; must name a node of this cluster</source>
        <translation>Der Parameter „%1“ muss einen Knoten dieses Clusters nennen</translation>
    </message>
    <message>
        <source>Choose one of these: %1</source>
        <translation>Zur Auswahl stehen: %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; requires a node that reports &quot;%2&quot;, but no node does</source>
        <translation>„%1“ erfordert einen Knoten, der „%2“ meldet. Das trifft auf keinen Knoten zu</translation>
    </message>
    <message>
        <source>Connect every node of the cluster, or choose another procedure</source>
        <translation>Verbinden Sie alle Knoten des Clusters, oder wählen Sie ein anderes Verfahren</translation>
    </message>
    <message>
        <source>it requires at least %1 nodes, and the cluster has %2</source>
        <translation>Es erfordert mindestens %1 Knoten, der Cluster hat %2</translation>
    </message>
    <message numerus="yes">
        <source>it supports at most %n nodes, and the cluster has %1</source>
        <comment>it supports only %n node, and the cluster has %1</comment>
        <translation>
            <numerusform>Es unterstützt nur %n Knoten, der Cluster hat %1</numerusform>
            <numerusform>Es unterstützt höchstens %n Knoten, der Cluster hat %1</numerusform>
        </translation>
    </message>
    <message>
        <source>no node reports the role &quot;%1&quot;</source>
        <translation>kein Knoten meldet die Rolle „%1“</translation>
    </message>
    <message>
        <source>%1 reports &quot;%2&quot; as %3</source>
        <translation>%1 meldet „%2“ als %3</translation>
    </message>
    <message>
        <source>&quot;%1&quot; requires exactly one node that reports itself as the leader</source>
        <translation>„%1“ erfordert genau einen Knoten, der sich als Leader meldet</translation>
    </message>
    <message>
        <source>Check the state of the cluster, or choose another procedure</source>
        <translation>Prüfen Sie den Zustand des Clusters, oder wählen Sie ein anderes Verfahren</translation>
    </message>
    <message>
        <source>&quot;%1&quot; cannot be used on this cluster: %2</source>
        <translation>„%1“ ist auf diesem Cluster nicht anwendbar: %2</translation>
    </message>
    <message>
        <source>Choose another procedure</source>
        <translation>Wählen Sie ein anderes Verfahren</translation>
    </message>
    <message>
        <source>must have at most %1 characters and no control characters</source>
        <translation>darf höchstens %1 Zeichen und keine Steuerzeichen enthalten</translation>
    </message>
    <message>
        <source>must be true or false</source>
        <translation>muss true oder false sein</translation>
    </message>
    <message>
        <source>must be a duration in whole seconds, such as &quot;5 min&quot;, and at most 24 h</source>
        <translation>muss eine Dauer in ganzen Sekunden sein, etwa „5 min“, und höchstens 24 h</translation>
    </message>
    <message>
        <source>&quot;%1&quot; has no parameter &quot;%2&quot;</source>
        <translation>„%1“ hat keinen Parameter „%2“</translation>
    </message>
    <message>
        <source>Remove it. This procedure has no parameters</source>
        <translation>Entfernen Sie ihn. Dieses Verfahren hat keine Parameter</translation>
    </message>
    <message>
        <source>Invalid parameter &quot;%1&quot; (%2): %3</source>
        <translation>Ungültiger Parameter „%1“ (%2): %3</translation>
    </message>
    <message>
        <source>from %1 to %2, one minor version at a time</source>
        <translation>von %1 auf %2, jeweils eine Nebenversion</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 auf %2</translation>
    </message>
    <message>
        <source>Create a new plan with the procedure &quot;%1&quot; and review it</source>
        <translation>Erstellen Sie einen neuen Plan mit dem Verfahren „%1“ und prüfen Sie ihn</translation>
    </message>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>The plan is out of date: line %1 has %2, but a new plan would have %3</source>
        <translation>Der Plan ist veraltet: In Zeile %1 steht %2, in einem neuen Plan stünde dort %3</translation>
    </message>
    <message>
        <source>The plan&apos;s procedure &quot;%1&quot; is missing or cannot be read</source>
        <translation>Das Verfahren „%1“ dieses Plans fehlt oder kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>Restore the procedure file, or create a new plan with another procedure</source>
        <translation>Stellen Sie die Verfahrensdatei wieder her oder erstellen Sie einen neuen Plan mit einem anderen Verfahren</translation>
    </message>
    <message>
        <source>The procedure &quot;%1&quot; has changed since this plan was created</source>
        <translation>Das Verfahren „%1“ wurde geändert, seit dieser Plan erstellt wurde</translation>
    </message>
    <message>
        <source>No nodes are known in this cluster</source>
        <translation>In diesem Cluster sind keine Knoten bekannt</translation>
    </message>
    <message>
        <source>The version of these nodes is unknown: %1</source>
        <translation>Die Version dieser Knoten ist unbekannt: %1</translation>
    </message>
    <message>
        <source>Return the nodes to service or remove obsolete members, then plan again</source>
        <translation>Nehmen Sie die Knoten wieder in Betrieb oder entfernen Sie veraltete Mitglieder, und planen Sie dann neu</translation>
    </message>
    <message>
        <source>Check the node name</source>
        <translation>Prüfen Sie den Knotennamen</translation>
    </message>
    <message>
        <source>%1 is not a voter, and &quot;%2&quot; applies only to voters</source>
        <translation>%1 ist nicht stimmberechtigt, und „%2“ gilt nur für stimmberechtigte Knoten</translation>
    </message>
    <message>
        <source>Drain this node and return it to service separately</source>
        <translation>Leeren Sie diesen Knoten separat und nehmen Sie ihn danach wieder in Betrieb</translation>
    </message>
    <message>
        <source>The nodes do not report their version, so the parameter &quot;%1&quot; is required</source>
        <translation>Die Knoten melden ihre Version nicht. Daher ist der Parameter „%1“ erforderlich</translation>
    </message>
    <message>
        <source>Copy the version from the product&apos;s console</source>
        <translation>Übernehmen Sie die Version aus der Konsole des Produkts</translation>
    </message>
    <message>
        <source>The path to %1 is not listed as supported. Check the release notes. %2.</source>
        <translation>Der Pfad zu %1 ist nicht als unterstützt aufgeführt. Lesen Sie die Versionshinweise. %2.</translation>
    </message>
    <message>
        <source>The nodes do not report their version, so Quorate cannot verify the upgrade. You must verify it manually.</source>
        <translation>Die Knoten melden ihre Version nicht. Quorate kann das Upgrade daher nicht verifizieren. Sie müssen es manuell prüfen.</translation>
    </message>
    <message>
        <source>The parameter &quot;%1&quot; must be the exact version to install</source>
        <translation>Der Parameter „%1“ muss die genaue zu installierende Version sein</translation>
    </message>
    <message>
        <source>Enter it as the vendor or the package manager writes it, for example 22.7R2.3 or 3.5.16-4</source>
        <translation>Geben Sie sie in der Schreibweise des Herstellers oder des Paketmanagers ein, zum Beispiel 22.7R2.3 oder 3.5.16-4</translation>
    </message>
    <message>
        <source>The parameter &quot;%1&quot; must be between 10 s and 60 min</source>
        <translation>Der Parameter „%1“ muss zwischen 10 s und 60 min liegen</translation>
    </message>
    <message>
        <source>The plan would have more than %1 steps</source>
        <translation>Der Plan hätte mehr als %1 Schritte</translation>
    </message>
    <message>
        <source>Reduce the number of repetitions, or plan for fewer nodes</source>
        <translation>Verringern Sie die Zahl der Wiederholungen oder planen Sie für weniger Knoten</translation>
    </message>
    <message>
        <source>Quorate cannot verify which nodes vote, so the run will stop after draining a node and will not take it offline. To avoid this, connect with %1.</source>
        <translation>Quorate kann nicht überprüfen, welche Knoten stimmberechtigt sind. Der Lauf hält daher nach dem Leeren eines Knotens an und nimmt ihn nicht außer Betrieb. Um das zu vermeiden, geben Sie beim Verbinden Folgendes an: %1.</translation>
    </message>
    <message>
        <source>The speed %1 is not between 1 and %2</source>
        <translation>Die Geschwindigkeit %1 liegt nicht zwischen 1 und %2</translation>
    </message>
    <message>
        <source>Use the speed of the practice cluster, or 1</source>
        <translation>Verwenden Sie die Geschwindigkeit des Übungsclusters oder 1</translation>
    </message>
    <message>
        <source>Cannot create a plan because no node is responding</source>
        <translation>Es kann kein Plan erstellt werden, da kein Knoten antwortet</translation>
    </message>
    <message>
        <source>Check that the nodes are running, then try again</source>
        <translation>Prüfen Sie, ob die Knoten laufen, und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>Only a practice cluster can run at increased speed, and these nodes do not identify as one</source>
        <translation>Nur ein Übungscluster kann beschleunigt laufen, und diese Knoten weisen sich nicht als solcher aus</translation>
    </message>
    <message>
        <source>Remove &quot;practice&quot; from the cluster file and connect again</source>
        <translation>Entfernen Sie „practice“ aus der Clusterdatei und verbinden Sie sich erneut</translation>
    </message>
    <message>
        <source>The reserve cannot be negative, and the maximum age of a response must be greater than 0</source>
        <translation>Die Reserve darf nicht negativ sein, und das Höchstalter einer Antwort muss größer als 0 sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; creates a backup first, but no backup folder is selected</source>
        <translation>„%1“ erstellt zuerst eine Sicherung, aber es ist kein Sicherungsordner ausgewählt</translation>
    </message>
    <message>
        <source>Choose a folder on this computer for the backup and its key</source>
        <translation>Wählen Sie auf diesem Computer einen Ordner für die Sicherung und ihren Schlüssel</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must run on all nodes, or the cluster would be left on mixed versions</source>
        <translation>„%1“ muss auf allen Knoten ausgeführt werden, sonst bleibt der Cluster mit gemischten Versionen zurück</translation>
    </message>
    <message>
        <source>Plan again without selecting nodes</source>
        <translation>Planen Sie neu, ohne Knoten auszuwählen</translation>
    </message>
    <message>
        <source>The maintenance window ends at %1, which is in the past or not after its start</source>
        <translation>Das Ende des Wartungsfensters (%1) liegt in der Vergangenheit oder nicht nach dessen Beginn</translation>
    </message>
    <message>
        <source>Plan again with a later end time</source>
        <translation>Planen Sie mit einem späteren Ende neu</translation>
    </message>
    <message>
        <source>&quot;%1&quot; requires the action &quot;%2&quot;, which this platform cannot automate</source>
        <translation>„%1“ erfordert die Aktion „%2“, die diese Plattform nicht automatisch ausführen kann</translation>
    </message>
    <message>
        <source>Choose another procedure, or adapt a copy of this one</source>
        <translation>Wählen Sie ein anderes Verfahren oder passen Sie eine Kopie dieses Verfahrens an</translation>
    </message>
    <message>
        <source>The package %1 is for %2, but this cluster runs %3</source>
        <translation>Das Paket %1 ist für %2 bestimmt, dieser Cluster verwendet aber %3</translation>
    </message>
    <message>
        <source>Choose a package for %1</source>
        <translation>Wählen Sie ein Paket für %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is for %2, but this cluster runs %3</source>
        <translation>„%1“ ist für %2 bestimmt, dieser Cluster verwendet aber %3</translation>
    </message>
    <message>
        <source>Choose a procedure for %1</source>
        <translation>Wählen Sie ein Verfahren für %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; requires the platform %2, but this cluster&apos;s platform is unknown</source>
        <translation>„%1“ erfordert die Plattform %2, die Plattform dieses Clusters ist aber unbekannt</translation>
    </message>
    <message>
        <source>&quot;%1&quot; requires the platform %2, but this cluster uses %3</source>
        <translation>„%1“ erfordert die Plattform %2, dieser Cluster verwendet aber %3</translation>
    </message>
    <message>
        <source>The definition of %1 has changed since this cluster was opened</source>
        <translation>Die Definition von %1 wurde geändert, seit dieser Cluster geöffnet wurde</translation>
    </message>
    <message>
        <source>Reconnect the cluster and accept the new definition</source>
        <translation>Verbinden Sie den Cluster erneut und akzeptieren Sie die neue Definition</translation>
    </message>
    <message>
        <source>Use the provider&apos;s tools to maintain it</source>
        <translation>Verwenden Sie für die Wartung die Werkzeuge des Anbieters</translation>
    </message>
    <message>
        <source>&quot;%1&quot; installs a package, but no package is selected</source>
        <translation>„%1“ installiert ein Paket, aber es ist keines ausgewählt</translation>
    </message>
    <message>
        <source>Choose the package file</source>
        <translation>Wählen Sie die Paketdatei</translation>
    </message>
    <message>
        <source>Choose a version on one of these paths</source>
        <translation>Wählen Sie eine Version auf einem dieser Pfade</translation>
    </message>
    <message>
        <source>Upgrade to an intermediate version first</source>
        <translation>Führen Sie zuerst ein Upgrade auf eine Zwischenversion durch</translation>
    </message>
    <message>
        <source>Upgrade in %1 steps: %2</source>
        <translation>Führen Sie das Upgrade in %1 Schritten durch: %2</translation>
    </message>
    <message>
        <source>Every node already runs %1</source>
        <translation>Alle Knoten laufen bereits mit %1</translation>
    </message>
    <message>
        <source>%1 is newer than the version on %2</source>
        <translation>%1 ist neuer als die Version auf %2</translation>
    </message>
    <message>
        <source>%1 is older than the version on %2</source>
        <translation>%1 ist älter als die Version auf %2</translation>
    </message>
    <message>
        <source>Choose an older package or an upgrade procedure</source>
        <translation>Wählen Sie ein älteres Paket oder ein Upgrade-Verfahren</translation>
    </message>
    <message>
        <source>Choose a newer package. An upgrade procedure cannot downgrade</source>
        <translation>Wählen Sie ein neueres Paket. Mit einem Upgrade-Verfahren ist kein Downgrade möglich</translation>
    </message>
    <message>
        <source>There is no supported path to %1 for %2. Supported paths: %3</source>
        <translation>Für %2 gibt es keinen unterstützten Pfad zu %1. Unterstützte Pfade: %3</translation>
    </message>
    <message>
        <source>There is no supported path to %1 for %2. Tested paths: %3. Versions that the package accepts: %4</source>
        <translation>Für %2 gibt es keinen unterstützten Pfad zu %1. Getestete Pfade: %3. Vom Paket akzeptierte Versionen: %4</translation>
    </message>
    <message>
        <source>&quot;%1&quot; was tested with %2, which does not cover %3</source>
        <translation>„%1“ wurde mit %2 getestet. Nicht abgedeckt: %3</translation>
    </message>
    <message>
        <source>Test a copy of the procedure with that version, then use the copy</source>
        <translation>Testen Sie eine Kopie des Verfahrens mit dieser Version und verwenden Sie dann die Kopie</translation>
    </message>
    <message>
        <source>The instructions for &quot;%1&quot; are empty</source>
        <translation>Die Anweisungen für „%1“ sind leer</translation>
    </message>
    <message>
        <source>The text for &quot;%1&quot; is too long</source>
        <translation>Der Text für „%1“ ist zu lang</translation>
    </message>
    <message>
        <source>Describe the work in one or two sentences</source>
        <translation>Beschreiben Sie die Arbeit in ein bis zwei Sätzen</translation>
    </message>
    <message>
        <source>The link for &quot;%1&quot; is not a valid web address: %2</source>
        <translation>Der Link für „%1“ ist keine gültige Webadresse: %2</translation>
    </message>
    <message>
        <source>Check the parameters and the cluster&apos;s settings</source>
        <translation>Prüfen Sie die Parameter und die Einstellungen des Clusters</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid rule</source>
        <translation>„%1“ ist keine gültige Regel</translation>
    </message>
    <message>
        <source>must be the name of an environment</source>
        <translation>muss der Name einer Umgebung sein</translation>
    </message>
    <message>
        <source>names must have 1 to %1 characters</source>
        <translation>Namen müssen 1 bis %1 Zeichen lang sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not listed under &quot;source&quot;</source>
        <translation>„%1“ ist unter „source“ nicht aufgeführt</translation>
    </message>
    <message>
        <source>must map short names to strings</source>
        <translation>muss kurzen Namen Zeichenfolgen zuordnen</translation>
    </message>
    <message>
        <source>must be in whole seconds, and at most 24 h</source>
        <translation>muss in ganzen Sekunden angegeben sein und darf höchstens 24 h betragen</translation>
    </message>
    <message>
        <source>must list the traits of an action</source>
        <translation>muss die Merkmale einer Aktion auflisten</translation>
    </message>
    <message>
        <source>conflicts with the other fields of this step</source>
        <translation>widerspricht den anderen Feldern dieses Schritts</translation>
    </message>
    <message>
        <source>does not apply to this step</source>
        <translation>gilt nicht für diesen Schritt</translation>
    </message>
    <message>
        <source>Create a new plan instead of editing this one</source>
        <translation>Erstellen Sie einen neuen Plan, statt diesen zu bearbeiten</translation>
    </message>
    <message>
        <source>%1:%2:%3: hash: the plan was edited after it was created</source>
        <translation>%1:%2:%3: hash: Der Plan wurde nach seiner Erstellung bearbeitet</translation>
    </message>
    <message>
        <source>Create a new plan. To change its steps, edit the procedure</source>
        <translation>Erstellen Sie einen neuen Plan. Um die Schritte zu ändern, bearbeiten Sie das Verfahren</translation>
    </message>
    <message>
        <source>Verify: %1</source>
        <translation>Verifizieren: %1</translation>
    </message>
    <message>
        <source>%1 ready and voting on %2, stable for %3</source>
        <translation>%1 bereit und stimmberechtigt mit %2, %3 lang stabil</translation>
    </message>
    <message>
        <source>%1 ready on %2, stable for %3</source>
        <translation>%1 bereit mit %2, %3 lang stabil</translation>
    </message>
    <message>
        <source>%1 ready and voting, stable for %2</source>
        <translation>%1 bereit und stimmberechtigt, %2 lang stabil</translation>
    </message>
    <message>
        <source>%1 ready, stable for %2</source>
        <translation>%1 bereit, %2 lang stabil</translation>
    </message>
    <message>
        <source>All nodes ready, stable for %1</source>
        <translation>Alle Knoten bereit, %1 lang stabil</translation>
    </message>
    <message>
        <source>Quorum check for %1</source>
        <translation>Quorumprüfung für %1</translation>
    </message>
    <message>
        <source>No blocking checks</source>
        <translation>Keine blockierenden Prüfungen</translation>
    </message>
    <message>
        <source>Your confirmation</source>
        <translation>Ihre Bestätigung</translation>
    </message>
    <message>
        <source>&quot;%1&quot; opens the cleanup task &quot;%2&quot;, but no later step closes it</source>
        <translation>„%1“ öffnet die Aufräumaufgabe „%2“, aber kein späterer Schritt schließt sie</translation>
    </message>
    <message>
        <source>Correct the procedure so that both steps run on the same nodes</source>
        <translation>Korrigieren Sie das Verfahren so, dass beide Schritte auf denselben Knoten laufen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must have at most %2 characters</source>
        <translation>„%1“ darf höchstens %2 Zeichen haben</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must not contain control characters</source>
        <translation>„%1“ darf keine Steuerzeichen enthalten</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must not be empty</source>
        <translation>„%1“ darf nicht leer sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must match the pattern %2</source>
        <translation>„%1“ muss dem Muster %2 entsprechen</translation>
    </message>
    <message>
        <source>An availability rule has no spare node, so the run will stop before it takes a required node offline.</source>
        <translation>Für eine Verfügbarkeitsregel gibt es keinen Reserveknoten. Der Lauf hält daher an, bevor er einen benötigten Knoten außer Betrieb nimmt.</translation>
    </message>
    <message>
        <source>While a node is offline, one more failure would break an availability rule.</source>
        <translation>Solange ein Knoten offline ist, würde ein weiterer Ausfall eine Verfügbarkeitsregel verletzen.</translation>
    </message>
    <message>
        <source>The cluster has only one node and will be unavailable while that node is offline.</source>
        <translation>Der Cluster hat nur einen Knoten und ist nicht verfügbar, solange dieser offline ist.</translation>
    </message>
    <message>
        <source>The quorum check will not let any node go offline: the cluster has %1 voters and needs %2 for quorum, plus a reserve of %3.</source>
        <translation>Die Quorumprüfung wird keinen Knoten offline gehen lassen: Der Cluster hat %1 Stimmen und benötigt %2 für das Quorum sowie eine Reserve von %3.</translation>
    </message>
    <message>
        <source>While a node is offline, one more failure would stop the cluster (%1 voters, %2 needed for quorum).</source>
        <translation>Solange ein Knoten offline ist, würde ein weiterer Ausfall den Cluster stoppen (%1 Stimmen, %2 für das Quorum nötig).</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 steps are manual. An operator must be present for the whole run.</source>
        <comment>%n of %1 steps is manual. An operator must be present for the whole run.</comment>
        <translation>
            <numerusform>%n von %1 Schritten ist manuell. Ein Administrator muss während des gesamten Laufs anwesend sein.</numerusform>
            <numerusform>%n von %1 Schritten sind manuell. Ein Administrator muss während des gesamten Laufs anwesend sein.</numerusform>
        </translation>
    </message>
    <message>
        <source>Unmanaged pods will be deleted and will not be recreated on another node.</source>
        <translation>Nicht verwaltete Pods werden gelöscht und auf keinem anderen Knoten neu erstellt.</translation>
    </message>
    <message>
        <source>Data that pods store on their node (emptyDir) will be lost.</source>
        <translation>Daten, die Pods auf ihrem Knoten speichern (emptyDir), gehen verloren.</translation>
    </message>
    <message>
        <source>This plan causes an outage. Nodes will be stopped without a quorum check, and all of them may be down at the same time.</source>
        <translation>Dieser Plan verursacht eine Betriebsunterbrechung. Knoten werden ohne Quorumprüfung gestoppt und können alle gleichzeitig offline sein.</translation>
    </message>
    <message>
        <source>This plan downgrades the cluster to %1.</source>
        <translation>Dieser Plan führt ein Downgrade des Clusters auf %1 durch.</translation>
    </message>
    <message>
        <source>During part of the run, a lost connection cannot be reopened. Make sure that you have another way to access each node. Do not close Quorate or let this computer sleep.</source>
        <translation>Während eines Teils des Laufs kann eine unterbrochene Verbindung nicht wiederhergestellt werden. Stellen Sie sicher, dass Sie einen zweiten Zugang zu jedem Knoten haben. Beenden Sie Quorate nicht und verhindern Sie den Ruhezustand dieses Computers.</translation>
    </message>
    <message>
        <source>The run is expected to take %1, but the maintenance window lasts only %2. The run will pause before any work that would not finish in time.</source>
        <translation>Der Lauf dauert voraussichtlich %1, das Wartungsfenster aber nur %2. Der Lauf pausiert vor Arbeiten, die nicht rechtzeitig fertig würden.</translation>
    </message>
    <message>
        <source>This system does not support a maintenance lease. Make sure that no other operator changes the cluster during the run.</source>
        <translation>Dieses System unterstützt keine Wartungssperre. Stellen Sie sicher, dass während des Laufs kein anderer Administrator den Cluster ändert.</translation>
    </message>
    <message>
        <source>A cluster of %1 voters tolerates no more failures than a cluster of %2. An odd number of voters is recommended.</source>
        <translation>Ein Cluster mit %1 Stimmen verkraftet nicht mehr Ausfälle als einer mit %2. Empfohlen wird eine ungerade Anzahl stimmberechtigter Knoten.</translation>
    </message>
    <message>
        <source>The leader is unknown, so it may be taken offline before the other nodes.</source>
        <translation>Der Leader ist unbekannt und wird daher möglicherweise vor den anderen Knoten außer Betrieb genommen.</translation>
    </message>
    <message>
        <source>The nodes currently run different versions. Move them to the same version as soon as possible.</source>
        <translation>Die Knoten haben derzeit unterschiedliche Versionen. Bringen Sie sie so bald wie möglich auf dieselbe Version.</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes already run %1 and will be skipped: %2.</source>
        <comment>%n node already runs %1 and will be skipped: %2.</comment>
        <translation>
            <numerusform>%n Knoten läuft bereits mit %1 und wird übersprungen: %2.</numerusform>
            <numerusform>%n Knoten laufen bereits mit %1 und werden übersprungen: %2.</numerusform>
        </translation>
    </message>
    <message>
        <source>the !!binary value is not valid base64</source>
        <translation>der !!binary-Wert ist kein gültiges Base64</translation>
    </message>
    <message>
        <source>aliases (*name) are not allowed; write the value in full</source>
        <translation>Aliasse (*name) sind nicht erlaubt; schreiben Sie den Wert aus</translation>
    </message>
    <message>
        <source>an alias (*name) cannot be used inside its own anchor</source>
        <translation>ein Alias (*name) darf nicht innerhalb seines eigenen Ankers verwendet werden</translation>
    </message>
    <message>
        <source>nested deeper than %1 levels</source>
        <translation>tiefer als %1 Ebenen verschachtelt</translation>
    </message>
    <message>
        <source>the text is not valid UTF-8</source>
        <translation>der Text ist kein gültiges UTF-8</translation>
    </message>
    <message>
        <source>tags (!name) are not allowed</source>
        <translation>Tags (!name) sind nicht erlaubt</translation>
    </message>
    <message>
        <source>the tag &quot;%1&quot; is not allowed here; remove it</source>
        <translation>das Tag „%1“ ist hier nicht erlaubt; entfernen Sie es</translation>
    </message>
    <message>
        <source>anchors (&amp;name) are not allowed</source>
        <translation>Anker (&amp;name) sind nicht erlaubt</translation>
    </message>
    <message>
        <source>the file has more than %1 values</source>
        <translation>die Datei hat mehr als %1 Werte</translation>
    </message>
    <message>
        <source>only ordinary spaces are allowed here</source>
        <translation>hier sind nur normale Leerzeichen erlaubt</translation>
    </message>
    <message>
        <source>a field name must be a string</source>
        <translation>ein Feldname muss eine Zeichenfolge sein</translation>
    </message>
    <message>
        <source>the file must contain fields (name: value)</source>
        <translation>die Datei muss Felder enthalten (name: wert)</translation>
    </message>
    <message>
        <source>the file has more than one document</source>
        <translation>die Datei hat mehr als ein Dokument</translation>
    </message>
    <message>
        <source>remove the Markdown code fence</source>
        <translation>entfernen Sie die Markdown-Codemarkierung</translation>
    </message>
    <message>
        <source>a tab</source>
        <translation>ein Tabulator</translation>
    </message>
    <message>
        <source>%1 is not allowed here; use ordinary spaces</source>
        <translation>%1 ist hier nicht erlaubt; verwenden Sie normale Leerzeichen</translation>
    </message>
    <message>
        <source>the file is larger than %1 bytes</source>
        <translation>die Datei ist größer als %1 Bytes</translation>
    </message>
    <message>
        <source>not valid YAML: %1</source>
        <translation>kein gültiges YAML: %1</translation>
    </message>
    <message>
        <source>cannot be read: %1</source>
        <translation>kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>&lt;&lt; requires a map or a list of maps</source>
        <translation>&lt;&lt; erfordert eine Zuordnung oder eine Liste von Zuordnungen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; appears before &lt;&lt; and also in the merged map; put &lt;&lt; first</source>
        <translation>„%1“ steht vor &lt;&lt; und auch in der eingefügten Zuordnung; setzen Sie &lt;&lt; an den Anfang</translation>
    </message>
    <message>
        <source>expected %1, but found %2</source>
        <translation>erwartet: %1; gefunden: %2</translation>
    </message>
    <message>
        <source>expected %1</source>
        <translation>erwartet: %1</translation>
    </message>
    <message>
        <source>a whole number from %1 to %2</source>
        <translation>eine ganze Zahl von %1 bis %2</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <extracomment>The end of a list of allowed values: &quot;sh, bare or none&quot;.</extracomment>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>a map (name: value)</source>
        <translation>eine Zuordnung (name: wert)</translation>
    </message>
    <message>
        <source>unknown field; expected %1</source>
        <translation>unbekanntes Feld; erwartet: %1</translation>
    </message>
    <message>
        <source>must have at most %1 characters</source>
        <translation>darf höchstens %1 Zeichen lang sein</translation>
    </message>
    <message>
        <source>must not be empty</source>
        <translation>darf nicht leer sein</translation>
    </message>
    <message>
        <source>up to 64 lowercase letters, digits and hyphens, starting with a letter</source>
        <translation>bis zu 64 Kleinbuchstaben, Ziffern und Bindestriche, beginnend mit einem Buchstaben</translation>
    </message>
    <message>
        <source>a number from %1 to %2</source>
        <translation>eine Zahl von %1 bis %2</translation>
    </message>
    <message>
        <source>a duration such as &quot;15 min&quot;</source>
        <translation>eine Dauer wie „15 min“</translation>
    </message>
    <message>
        <source>a duration such as &quot;15 min&quot; (a whole number with h, min, s or ms; at most 168 h)</source>
        <translation>eine Dauer wie „15 min“ (eine ganze Zahl mit h, min, s oder ms; höchstens 168 h)</translation>
    </message>
    <message>
        <source>expected a version such as 14.2.0, but found %1</source>
        <translation>erwartet: eine Version wie 14.2.0; gefunden: %1</translation>
    </message>
    <message>
        <source>expected a version range such as &quot;&gt;=14.0.0 &lt;14.2.0&quot;, but found %1</source>
        <translation>erwartet: ein Versionsbereich wie &quot;&gt;=14.0.0 &lt;14.2.0&quot;; gefunden: %1</translation>
    </message>
    <message>
        <source>expected a time such as 2026-11-21T10:04:05.123Z, but found %1</source>
        <translation>erwartet: ein Zeitpunkt wie 2026-11-21T10:04:05.123Z; gefunden: %1</translation>
    </message>
    <message>
        <source>must be %1 hexadecimal digits</source>
        <translation>muss %1 Hexadezimalziffern haben</translation>
    </message>
    <message>
        <source>a list (- …)</source>
        <translation>eine Liste (- …)</translation>
    </message>
    <message>
        <source>%1 is damaged: %2</source>
        <translation>%1 ist beschädigt: %2</translation>
    </message>
    <message>
        <source>%1 is not a valid name for an activation file (activation.PRODUCT-VERSION.jaw)</source>
        <translation>%1 ist kein gültiger Name für eine Aktivierungsdatei (activation.PRODUKT-VERSION.jaw)</translation>
    </message>
    <message>
        <source>Restore the name that the file was downloaded with</source>
        <translation>Stellen Sie den ursprünglichen Dateinamen wieder her</translation>
    </message>
    <message>
        <source>the checksum is missing or incorrect</source>
        <translation>die Prüfsumme fehlt oder ist falsch</translation>
    </message>
    <message>
        <source>the file contains %1 %2</source>
        <translation>die Datei enthält %1 %2</translation>
    </message>
    <message>
        <source>Base product</source>
        <translation>Basisprodukt</translation>
    </message>
    <message>
        <source>Add-on</source>
        <translation>Add-on</translation>
    </message>
    <message>
        <source>%1 is too large to be an activation file</source>
        <translation>%1 ist zu groß für eine Aktivierungsdatei</translation>
    </message>
    <message>
        <source>Choose the .jaw file, not the product package</source>
        <translation>Wählen Sie die .jaw-Datei, nicht das Produktpaket</translation>
    </message>
    <message>
        <source>No node reports a backup</source>
        <translation>Kein Knoten meldet eine Sicherung</translation>
    </message>
    <message>
        <source>There is no complete backup on this computer. If the nodes are lost, their backups are lost too</source>
        <translation>Auf diesem Computer gibt es keine vollständige Sicherung. Mit den Knoten gingen auch deren Sicherungen verloren</translation>
    </message>
    <message>
        <source>The latest complete backup on this computer is from %1 and is %2 old</source>
        <translation>Die neueste vollständige Sicherung auf diesem Computer stammt von %1 und ist %2 alt</translation>
    </message>
    <message>
        <source>This file is not for %1</source>
        <translation>Diese Datei ist nicht für %1 bestimmt</translation>
    </message>
    <message>
        <source>Expired on %1</source>
        <translation>Am %1 abgelaufen</translation>
    </message>
    <message>
        <source>Selected more than once</source>
        <translation>Mehrfach ausgewählt</translation>
    </message>
    <message>
        <source>%2 has the newer version %1. Installing an older file beside it may disconnect users</source>
        <translation>Auf %2 ist die neuere Version %1 installiert. Eine zusätzliche ältere Datei kann Benutzerverbindungen trennen</translation>
    </message>
    <message>
        <source>Already installed on every node</source>
        <translation>Bereits auf allen Knoten installiert</translation>
    </message>
    <message>
        <source>Supersedes %1. Remove %1 afterwards, or users may be disconnected</source>
        <translation>Löst %1 ab. Entfernen Sie %1 anschließend, sonst können Benutzerverbindungen getrennt werden</translation>
    </message>
    <message>
        <source>New product</source>
        <translation>Neues Produkt</translation>
    </message>
    <message>
        <source>Quorate can read only the name of this file, so its expiry date is unknown</source>
        <translation>Quorate kann nur den Namen dieser Datei auswerten, daher ist ihr Ablaufdatum unbekannt</translation>
    </message>
    <message>
        <source>These files are add-ons, and %1 has no base product. Include the activation file of a base product</source>
        <translation>Diese Dateien sind Add-ons, und %1 hat kein Basisprodukt. Wählen Sie zusätzlich die Aktivierungsdatei eines Basisprodukts</translation>
    </message>
    <message>
        <source>The products on %1 are unknown (%2). All nodes need the same products, so wait until it responds</source>
        <translation>Die Produkte auf %1 sind unbekannt (%2). Alle Knoten benötigen dieselben Produkte. Warten Sie daher, bis der Knoten antwortet</translation>
    </message>
    <message>
        <source>None of these files can be installed</source>
        <translation>Keine dieser Dateien kann installiert werden</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>Gültig</translation>
    </message>
    <message>
        <source>Expires soon</source>
        <translation>Läuft bald ab</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Abgelaufen</translation>
    </message>
    <message>
        <source>Invalid</source>
        <translation>Ungültig</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Not installed on %1</source>
        <translation>Auf %1 nicht installiert</translation>
    </message>
    <message>
        <source>The product is starting and will respond in a few minutes</source>
        <translation>Das Produkt startet und antwortet in einigen Minuten</translation>
    </message>
    <message>
        <source>The activation file for %1 is obsolete. Remove it, or users may be disconnected</source>
        <translation>Die Aktivierungsdatei für %1 ist veraltet. Entfernen Sie sie, sonst können Benutzerverbindungen getrennt werden</translation>
    </message>
    <message>
        <source>Trusted certificate</source>
        <translation>Vertrauenswürdiges Zertifikat</translation>
    </message>
    <message>
        <source>trusted</source>
        <translation>vertrauenswürdig</translation>
    </message>
    <message>
        <source>staged</source>
        <translation>bereitgestellt</translation>
    </message>
    <message>
        <source>not verified</source>
        <translation>nicht verifiziert</translation>
    </message>
    <message>
        <source>Package</source>
        <translation>Paket</translation>
    </message>
    <message>
        <source>Copy %1 from %2 to %3</source>
        <translation>%1 von %2 nach %3 kopieren</translation>
    </message>
    <message>
        <source>%1 is missing %2</source>
        <translation>Auf %1 fehlt %2</translation>
    </message>
    <message>
        <source>%1 has %2 instead of %3</source>
        <translation>%1 hat %2 statt %3</translation>
    </message>
    <message numerus="yes">
        <source>%1 has obsolete activation files: %2</source>
        <comment>%1 has an obsolete activation file: %2</comment>
        <translation>
            <numerusform>%1 hat eine veraltete Aktivierungsdatei: %2</numerusform>
            <numerusform>%1 hat veraltete Aktivierungsdateien: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove %1 from %2</source>
        <translation>%1 von %2 entfernen</translation>
    </message>
    <message>
        <source>%1 does not trust %2, but other nodes do</source>
        <translation>%1 vertraut %2 im Gegensatz zu anderen Knoten nicht</translation>
    </message>
    <message>
        <source>Add %2 to the trusted certificates of %1</source>
        <translation>%2 zu den vertrauenswürdigen Zertifikaten von %1 hinzufügen</translation>
    </message>
    <message>
        <source>%1 runs %2, unlike most other nodes</source>
        <translation>Auf %1 läuft %2, anders als auf den meisten Knoten</translation>
    </message>
    <message>
        <source>%1 is missing the package %2</source>
        <translation>Auf %1 fehlt das Paket %2</translation>
    </message>
    <message>
        <source>%1 has the package %2, unlike most other nodes</source>
        <translation>%1 hat das Paket %2, anders als die meisten Knoten</translation>
    </message>
    <message>
        <source>Upgrade all nodes to the same version</source>
        <translation>Alle Knoten per Upgrade auf dieselbe Version bringen</translation>
    </message>
    <message>
        <source>Stage %1 on every node</source>
        <translation>%1 auf jedem Knoten bereitstellen</translation>
    </message>
    <message>
        <source>%1 must be a whole number, not &quot;%2&quot;</source>
        <translation>%1 muss eine ganze Zahl sein, nicht „%2“</translation>
    </message>
    <message>
        <source>%1 must be true or false, not &quot;%2&quot;</source>
        <translation>%1 muss true oder false sein, nicht „%2“</translation>
    </message>
    <message>
        <source>%1 must be a URL such as https://host.example.com, not &quot;%2&quot;</source>
        <translation>%1 muss eine URL wie https://host.example.com sein, nicht „%2“</translation>
    </message>
    <message>
        <source>(hidden)</source>
        <translation>(ausgeblendet)</translation>
    </message>
    <message>
        <source>%2 has not been added as a peer on %1</source>
        <translation>%2 ist auf %1 nicht als Partner eingetragen</translation>
    </message>
    <message>
        <source>The connection from %1 to %2 has not been tested</source>
        <translation>Die Verbindung von %1 zu %2 wurde nicht getestet</translation>
    </message>
    <message>
        <source>The connection test from %1 to %2 failed: %3</source>
        <translation>Der Verbindungstest von %1 zu %2 ist fehlgeschlagen: %3</translation>
    </message>
    <message>
        <source>Add %1 as a peer on %2</source>
        <translation>%1 auf %2 als Partner eintragen</translation>
    </message>
    <message>
        <source>Test the connection from %1 to %2</source>
        <translation>Verbindung von %1 zu %2 testen</translation>
    </message>
    <message>
        <source>Copy the package data from %1 to %2</source>
        <translation>Paketdaten von %1 nach %2 kopieren</translation>
    </message>
    <message>
        <source>Set the role of %1 to %2 (%3)</source>
        <translation>Rolle von %1 auf „%2“ (%3) setzen</translation>
    </message>
    <message>
        <source>Primary</source>
        <translation>Primärserver</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>Replikat</translation>
    </message>
    <message>
        <source>Standalone</source>
        <translation>Eigenständig</translation>
    </message>
    <message>
        <source>The replication state of %1 is unknown: %2</source>
        <translation>Der Replikationsstatus von %1 ist unbekannt: %2</translation>
    </message>
    <message>
        <source>There is no primary, so the replicas receive no settings</source>
        <translation>Es gibt keinen Primärserver, daher erhalten die Replikate keine Einstellungen</translation>
    </message>
    <message>
        <source>There are %1 primaries, and each overwrites the settings of its replicas</source>
        <translation>Es gibt %1 Primärserver, und jeder überschreibt die Einstellungen seiner Replikate</translation>
    </message>
    <message>
        <source>Some servers replicate over HTTP and others over HTTPS</source>
        <translation>Einige Server replizieren über HTTP, andere über HTTPS</translation>
    </message>
    <message>
        <source>The lock timeout differs between servers</source>
        <translation>Das Zeitlimit für Sperren ist nicht auf allen Servern gleich</translation>
    </message>
    <message>
        <source>The package data on %1 differs from that on %2. It is not replicated and must be copied</source>
        <translation>Die Paketdaten auf %1 weichen von denen auf %2 ab. Sie werden nicht repliziert und müssen kopiert werden</translation>
    </message>
    <message>
        <source>%1 can only be queried through its cluster</source>
        <translation>%1 kann nur über seinen Cluster abgefragt werden</translation>
    </message>
    <message>
        <source>%1 can only be queried through their cluster</source>
        <translation>%1 können nur über ihren Cluster abgefragt werden</translation>
    </message>
    <message>
        <source>%1 responds but has no contact with a majority</source>
        <translation>%1 antwortet, hat aber keinen Kontakt zu einer Mehrheit</translation>
    </message>
    <message>
        <source>%1 respond but have no contact with a majority</source>
        <translation>%1 antworten, haben aber keinen Kontakt zu einer Mehrheit</translation>
    </message>
    <message>
        <source>%1 reports ready, but its peers report it as down</source>
        <translation>%1 meldet sich als bereit, gilt bei den anderen Knoten aber als ausgefallen</translation>
    </message>
    <message>
        <source>%1 report ready, but their peers report them as down</source>
        <translation>%1 melden sich als bereit, gelten bei den anderen Knoten aber als ausgefallen</translation>
    </message>
    <message>
        <source>%1 reports ready but has no contact with a majority</source>
        <translation>%1 meldet sich als bereit, hat aber keinen Kontakt zu einer Mehrheit</translation>
    </message>
    <message>
        <source>%1 report ready but have no contact with a majority</source>
        <translation>%1 melden sich als bereit, haben aber keinen Kontakt zu einer Mehrheit</translation>
    </message>
    <message>
        <source>%1 is busy</source>
        <translation>%1 ist beschäftigt</translation>
    </message>
    <message>
        <source>%1 are busy</source>
        <translation>%1 sind beschäftigt</translation>
    </message>
    <message>
        <source>reported by its peers</source>
        <translation>laut den anderen Knoten</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 ist ausgefallen</translation>
    </message>
    <message>
        <source>%1 are down</source>
        <translation>%1 sind ausgefallen</translation>
    </message>
    <message>
        <source>reported only by %1</source>
        <translation>nur von %1 gemeldet</translation>
    </message>
    <message>
        <source>reported by %1</source>
        <translation>gemeldet von %1</translation>
    </message>
    <message>
        <source>its peers will wait for it until %1</source>
        <translation>die anderen Knoten warten bis %1 auf ihn</translation>
    </message>
    <message>
        <source>its peers are still waiting for it</source>
        <translation>die anderen Knoten warten noch auf ihn</translation>
    </message>
    <message>
        <source>%1 is not in the cluster file</source>
        <translation>%1 fehlt in der Clusterdatei</translation>
    </message>
    <message>
        <source>%1 are not in the cluster file</source>
        <translation>%1 fehlen in der Clusterdatei</translation>
    </message>
    <message>
        <source>Quorate cannot query it</source>
        <translation>Quorate kann ihn nicht abfragen</translation>
    </message>
    <message>
        <source>no status received yet</source>
        <translation>noch kein Status empfangen</translation>
    </message>
    <message>
        <source>%1 have not responded yet</source>
        <translation>%1 haben noch nicht geantwortet</translation>
    </message>
    <message>
        <source>%1 has not responded since %2</source>
        <translation>%1 antwortet seit %2 nicht mehr</translation>
    </message>
    <message>
        <source>%1 have not responded since %2</source>
        <translation>%1 antworten seit %2 nicht mehr</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>its peers disagree about its state</source>
        <translation>die anderen Knoten melden seinen Zustand unterschiedlich</translation>
    </message>
    <message>
        <source>its peers cannot reach it either</source>
        <translation>auch die anderen Knoten erreichen ihn nicht</translation>
    </message>
    <message>
        <source>its peers can still reach it</source>
        <translation>die anderen Knoten erreichen ihn noch</translation>
    </message>
    <message>
        <source>The list of voters is not verified</source>
        <translation>Die Liste der stimmberechtigten Knoten ist nicht verifiziert</translation>
    </message>
    <message>
        <source>Quorum needs all %1 voters, so the cluster tolerates no failures</source>
        <translation>Das Quorum erfordert alle %1 Stimmen, daher toleriert der Cluster keinen Ausfall</translation>
    </message>
    <message>
        <source>No node currently reports a leader</source>
        <translation>Derzeit meldet kein Knoten einen Leader</translation>
    </message>
    <message>
        <source>%1 does not report a boot ID</source>
        <translation>%1 meldet keine Boot-ID</translation>
    </message>
    <message>
        <source>%1 has not restarted yet</source>
        <translation>%1 wurde noch nicht neu gestartet</translation>
    </message>
    <message>
        <source>%1 is running %2 instead of %3</source>
        <translation>%1 läuft mit %2 statt %3</translation>
    </message>
    <message>
        <source>verification failed on %1</source>
        <translation>die Verifizierung auf %1 ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>verification is still running on %1</source>
        <translation>die Verifizierung auf %1 läuft noch</translation>
    </message>
    <message>
        <source>%1 is not running on %2</source>
        <translation>%1 läuft auf %2 nicht</translation>
    </message>
    <message>
        <source>%1 is still a learner, not a voter</source>
        <translation>%1 ist noch Learner und nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>%1 is not a voter yet</source>
        <translation>%1 ist noch nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>no peer of %1 is responding</source>
        <translation>außer %1 antwortet kein Knoten</translation>
    </message>
    <message>
        <source>the peers of %1 do not all see it as ready yet (%2 of %3)</source>
        <translation>noch nicht alle anderen Knoten sehen %1 als bereit (%2 von %3)</translation>
    </message>
    <message>
        <source>%1 does not report its replication progress</source>
        <translation>%1 meldet seinen Replikationsstand nicht</translation>
    </message>
    <message numerus="yes">
        <source>%1 is %n entries behind the leader</source>
        <comment>%1 is %n entry behind the leader</comment>
        <translation>
            <numerusform>%1 liegt %n Eintrag hinter dem Leader</numerusform>
            <numerusform>%1 liegt %n Einträge hinter dem Leader</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 is %n entries behind the other nodes</source>
        <comment>%1 is %n entry behind the other nodes</comment>
        <translation>
            <numerusform>%1 liegt %n Eintrag hinter den anderen Knoten</numerusform>
            <numerusform>%1 liegt %n Einträge hinter den anderen Knoten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a node of this cluster</source>
        <translation>%1 ist kein Knoten dieses Clusters</translation>
    </message>
    <message>
        <source>%1 is a cluster member but is not in the cluster file</source>
        <translation>%1 ist Mitglied des Clusters, fehlt aber in der Clusterdatei</translation>
    </message>
    <message>
        <source>%1 reports a different list of voters or learners from most other nodes</source>
        <translation>%1 meldet andere stimmberechtigte Knoten oder Learner als die meisten übrigen Knoten</translation>
    </message>
    <message>
        <source>%1 reports itself as a member, but the other nodes do not list it</source>
        <translation>%1 meldet sich als Mitglied, wird von den anderen Knoten aber nicht aufgeführt</translation>
    </message>
    <message>
        <source>%1 is in the cluster file but is not a cluster member</source>
        <translation>%1 steht in der Clusterdatei, ist aber kein Mitglied des Clusters</translation>
    </message>
    <message>
        <source>%1 reports itself as a learner, but the cluster lists it as a voter</source>
        <translation>%1 meldet sich als Learner, wird vom Cluster aber als stimmberechtigt geführt</translation>
    </message>
    <message>
        <source>%1 reports no leader, but other nodes report %2 as leader</source>
        <translation>%1 meldet keinen Leader, andere Knoten melden jedoch %2</translation>
    </message>
    <message>
        <source>%1 reports %2 as leader in term %3, but %4 is the leader in term %5</source>
        <translation>%1 meldet %2 als Leader in Term %3, aber %4 ist Leader in Term %5</translation>
    </message>
    <message>
        <source>There are two leaders in term %1: %2 reports %3, and other nodes report %4</source>
        <translation>In Term %1 gibt es zwei Leader: %2 meldet %3, andere Knoten melden %4</translation>
    </message>
    <message numerus="yes">
        <source>%1 report %2 as down, but other peers can still reach it</source>
        <comment>%1 reports %2 as down, but other peers can still reach it</comment>
        <translation>
            <numerusform>%1 meldet %2 als ausgefallen, andere Knoten erreichen ihn aber noch</numerusform>
            <numerusform>%1 melden %2 als ausgefallen, andere Knoten erreichen ihn aber noch</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 report %2 as down, but %2 responds and reports ready</source>
        <comment>%1 reports %2 as down, but %2 responds and reports ready</comment>
        <translation>
            <numerusform>%1 meldet %2 als ausgefallen, aber %2 antwortet und meldet sich als bereit</numerusform>
            <numerusform>%1 melden %2 als ausgefallen, aber %2 antwortet und meldet sich als bereit</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 reports ready but has no contact with a majority, while nodes that it cannot reach are ready; the cluster may be partitioned</source>
        <translation>%1 meldet sich als bereit, hat aber keinen Kontakt zu einer Mehrheit, während für ihn unerreichbare Knoten bereit sind; der Cluster ist möglicherweise partitioniert</translation>
    </message>
    <message>
        <source>%1 is a learner and does not vote yet</source>
        <translation>%1 ist Learner und noch nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>%1 each claim to be the leader</source>
        <translation>%1 beanspruchen gleichzeitig die Leader-Rolle</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <extracomment>A version, and the nodes that run it.</extracomment>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>Mixed versions: %1</source>
        <translation>Gemischte Versionen: %1</translation>
    </message>
    <message>
        <source>An even number of voters adds no fault tolerance: %1 tolerate no more failures than %2</source>
        <translation>Eine gerade Stimmenzahl erhöht die Ausfalltoleranz nicht: %1 tolerieren nicht mehr Ausfälle als %2</translation>
    </message>
    <message>
        <source>all responses are at most %1 old</source>
        <translation>alle Antworten sind höchstens %1 alt</translation>
    </message>
    <message>
        <source>%1 is not a member of this cluster</source>
        <translation>%1 ist kein Mitglied dieses Clusters</translation>
    </message>
    <message>
        <source>no node has responded recently</source>
        <translation>kein Knoten hat in letzter Zeit geantwortet</translation>
    </message>
    <message>
        <source>no node reports the cluster&apos;s members</source>
        <translation>kein Knoten meldet die Mitglieder des Clusters</translation>
    </message>
    <message>
        <source>%1 is a node of this cluster</source>
        <translation>%1 ist ein Knoten dieses Clusters</translation>
    </message>
    <message>
        <source>%1 is a voter</source>
        <translation>%1 ist stimmberechtigt</translation>
    </message>
    <message>
        <source>%1 is a non-voting member</source>
        <translation>%1 ist ein Mitglied ohne Stimmrecht</translation>
    </message>
    <message>
        <source>%1 is out of service</source>
        <translation>%1 ist außer Betrieb</translation>
    </message>
    <message>
        <source>no other node is out of service</source>
        <translation>kein anderer Knoten ist außer Betrieb</translation>
    </message>
    <message>
        <source>%1 is not a ready voter, so quorum is not affected</source>
        <translation>%1 zählt nicht zu den bereiten Stimmen, das Quorum bleibt daher unberührt</translation>
    </message>
    <message>
        <source>%1 does not vote, so quorum is not affected</source>
        <translation>%1 ist nicht stimmberechtigt, das Quorum bleibt daher unberührt</translation>
    </message>
    <message>
        <source>%1 is the only node, and the outage was accepted</source>
        <translation>%1 ist der einzige Knoten, und die Unterbrechung wurde akzeptiert</translation>
    </message>
    <message>
        <source>%1 (quorum needs %2, plus a reserve of %3)</source>
        <translation>%1 (das Quorum erfordert %2, zuzüglich einer Reserve von %3)</translation>
    </message>
    <message>
        <source>%1 (quorum needs %2)</source>
        <translation>%1 (das Quorum erfordert %2)</translation>
    </message>
    <message>
        <source>no voter is certain to remain</source>
        <translation>keine Stimme bliebe sicher übrig</translation>
    </message>
    <message numerus="yes">
        <source>only %n voters are certain to remain</source>
        <comment>only %n voter is certain to remain</comment>
        <translation>
            <numerusform>nur %n Stimme bliebe sicher übrig</numerusform>
            <numerusform>nur %n Stimmen blieben sicher übrig</numerusform>
        </translation>
    </message>
    <message>
        <source>no voter would remain</source>
        <translation>keine Stimme bliebe übrig</translation>
    </message>
    <message numerus="yes">
        <source>only %n voters would remain</source>
        <comment>only %n voter would remain</comment>
        <translation>
            <numerusform>nur %n Stimme bliebe übrig</numerusform>
            <numerusform>nur %n Stimmen blieben übrig</numerusform>
        </translation>
    </message>
    <message>
        <source>there may be other voters, so quorum may need all %1 ready voters</source>
        <translation>es kann weitere stimmberechtigte Knoten geben, sodass das Quorum möglicherweise alle %1 bereiten Stimmen erfordert</translation>
    </message>
    <message numerus="yes">
        <source>%n voters remain</source>
        <comment>%n voter remains</comment>
        <translation>
            <numerusform>%n Stimme bleibt übrig</numerusform>
            <numerusform>%n Stimmen bleiben übrig</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is the leader, so %2 must go first</source>
        <translation>%1 ist der Leader und kommt erst nach %2 an die Reihe</translation>
    </message>
    <message>
        <source>no node reports a leader, and the leader must go last</source>
        <translation>kein Knoten meldet einen Leader, und der Leader muss zuletzt an die Reihe kommen</translation>
    </message>
    <message>
        <source>%1 is not the leader</source>
        <translation>%1 ist nicht der Leader</translation>
    </message>
    <message>
        <source>%1 is the only node</source>
        <translation>%1 ist der einzige Knoten</translation>
    </message>
    <message>
        <source>%1 is the leader, so a new leader will be elected</source>
        <translation>%1 ist der Leader, daher wird ein neuer Leader gewählt</translation>
    </message>
    <message>
        <source>the nodes agree</source>
        <translation>die Angaben der Knoten stimmen überein</translation>
    </message>
    <message>
        <source>Without %1, the cluster will lose quorum and stop</source>
        <translation>Ohne %1 verliert der Cluster das Quorum und fällt aus</translation>
    </message>
    <message>
        <source>Without %1, the cluster may lose quorum and stop</source>
        <translation>Ohne %1 verliert der Cluster möglicherweise das Quorum und fällt aus</translation>
    </message>
    <message>
        <source>%1 will be out of service until it is started again</source>
        <translation>%1 bleibt außer Betrieb, bis er wieder gestartet wird</translation>
    </message>
    <message>
        <source>%1 will be out of service for about %2</source>
        <translation>%1 wird etwa %2 lang außer Betrieb sein</translation>
    </message>
    <message>
        <source>%1 will be out of service</source>
        <translation>%1 wird außer Betrieb sein</translation>
    </message>
    <message>
        <source>It keeps its vote</source>
        <translation>Er behält sein Stimmrecht</translation>
    </message>
    <message>
        <source>During that time, the service is unavailable</source>
        <translation>In dieser Zeit ist der Dienst nicht verfügbar</translation>
    </message>
    <message>
        <source>During that time, one more failure will stop the cluster</source>
        <translation>In dieser Zeit legt ein weiterer Ausfall den Cluster still</translation>
    </message>
    <message numerus="yes">
        <source>During that time, the cluster tolerates %n more failures</source>
        <comment>During that time, the cluster tolerates %n more failure</comment>
        <translation>
            <numerusform>In dieser Zeit toleriert der Cluster %n weiteren Ausfall</numerusform>
            <numerusform>In dieser Zeit toleriert der Cluster %n weitere Ausfälle</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of 1 node ready</source>
        <translation>%1 von 1 Knoten bereit</translation>
    </message>
    <message>
        <source>Wait until every node responds.</source>
        <translation>Warten Sie, bis alle Knoten antworten.</translation>
    </message>
    <message>
        <source>Wait until the nodes respond.</source>
        <translation>Warten Sie, bis die Knoten antworten.</translation>
    </message>
    <message>
        <source>Check the node name and the cluster&apos;s member list.</source>
        <translation>Prüfen Sie den Knotennamen und die Mitgliederliste des Clusters.</translation>
    </message>
    <message>
        <source>Wait until every other node is ready, or return the affected node to service first.</source>
        <translation>Warten Sie, bis alle anderen Knoten bereit sind, oder nehmen Sie den betroffenen Knoten zuerst wieder in Betrieb.</translation>
    </message>
    <message>
        <source>This is the only node, so the service would stop. Use a plan, or perform the action on the node itself.</source>
        <translation>Dies ist der einzige Knoten, der Dienst würde also ausfallen. Verwenden Sie einen Plan oder führen Sie die Aktion direkt auf dem Knoten aus.</translation>
    </message>
    <message>
        <source>Required to verify the voters: %1.</source>
        <translation>Zum Verifizieren der stimmberechtigten Knoten erforderlich: %1.</translation>
    </message>
    <message>
        <source>Return another voter to service first.</source>
        <translation>Nehmen Sie zuerst einen anderen stimmberechtigten Knoten wieder in Betrieb.</translation>
    </message>
    <message>
        <source>Restore that role on another node first.</source>
        <translation>Stellen Sie diese Rolle zuerst auf einem anderen Knoten wieder her.</translation>
    </message>
    <message>
        <source>Wait until the nodes have elected a leader.</source>
        <translation>Warten Sie, bis die Knoten einen Leader gewählt haben.</translation>
    </message>
    <message>
        <source>Complete the other nodes in the plan first.</source>
        <translation>Schließen Sie zuerst die anderen Knoten des Plans ab.</translation>
    </message>
    <message>
        <source>Wait until the nodes agree, or resolve the conflict on the nodes.</source>
        <translation>Warten Sie, bis die Angaben der Knoten übereinstimmen, oder beheben Sie den Konflikt auf den Knoten.</translation>
    </message>
    <message>
        <source>Cannot take %1 out of service: %2</source>
        <translation>%1 kann nicht außer Betrieb genommen werden: %2</translation>
    </message>
    <message>
        <source>Cannot verify that it is safe to take %1 out of service: %2</source>
        <translation>Es lässt sich nicht prüfen, ob %1 gefahrlos außer Betrieb genommen werden kann: %2</translation>
    </message>
    <message>
        <source>Quorum is lost</source>
        <translation>Das Quorum ist verloren</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Daten</translation>
    </message>
    <message>
        <source>Membership</source>
        <translation>Mitgliedschaft</translation>
    </message>
    <message>
        <source>%1 is not a voter of this cluster</source>
        <translation>%1 ist in diesem Cluster nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>Quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>%1 of %2 voters would be ready (quorum needs %3)</source>
        <translation>%1 von %2 Stimmen wären bereit (das Quorum erfordert %3)</translation>
    </message>
    <message>
        <source>Without %1, only %2 of %3 voters would be ready (quorum needs %4)</source>
        <translation>Ohne %1 wären nur %2 von %3 Stimmen bereit (das Quorum erfordert %4)</translation>
    </message>
    <message>
        <source>Data stored only on %1 will be lost. The node must be reset before it can rejoin</source>
        <translation>Daten, die nur auf %1 gespeichert sind, gehen verloren. Der Knoten muss zurückgesetzt werden, bevor er wieder beitreten kann</translation>
    </message>
    <message>
        <source>%1 must not rejoin with its current data. Reset it before you start it again</source>
        <translation>%1 darf mit seinen aktuellen Daten nicht wieder beitreten. Setzen Sie ihn zurück, bevor Sie ihn wieder starten</translation>
    </message>
    <message>
        <source>Member health</source>
        <translation>Zustand der Mitglieder</translation>
    </message>
    <message>
        <source>All remaining members are ready</source>
        <translation>Alle verbleibenden Mitglieder sind bereit</translation>
    </message>
    <message>
        <source>Not ready: %1</source>
        <translation>Nicht bereit: %1</translation>
    </message>
    <message>
        <source>New node</source>
        <translation>Neuer Knoten</translation>
    </message>
    <message>
        <source>%1 is ready</source>
        <translation>%1 ist bereit</translation>
    </message>
    <message>
        <source>%1 is not ready</source>
        <translation>%1 ist nicht bereit</translation>
    </message>
    <message>
        <source>%1 is a learner. It receives the cluster&apos;s data and will vote once it has caught up</source>
        <translation>%1 ist Learner. Er erhält die Daten des Clusters und wird stimmberechtigt, sobald er aufgeholt hat</translation>
    </message>
    <message>
        <source>Products</source>
        <translation>Produkte</translation>
    </message>
    <message>
        <source>%1 has the same products and version</source>
        <translation>%1 hat dieselben Produkte und dieselbe Version</translation>
    </message>
    <message>
        <source>%1 cannot join: its products or version differ from the cluster&apos;s. Install the same ones on it and try again</source>
        <translation>%1 kann nicht beitreten: Seine Produkte oder seine Version weichen vom Cluster ab. Installieren Sie dort dieselben und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>%1 cannot join: %2</source>
        <translation>%1 kann nicht beitreten: %2</translation>
    </message>
    <message>
        <source>Quorate cannot verify the products on %1. They must match the cluster&apos;s</source>
        <translation>Quorate kann die Produkte auf %1 nicht prüfen. Sie müssen mit denen des Clusters übereinstimmen</translation>
    </message>
    <message>
        <source>The data on %1 will be replaced with the cluster&apos;s data</source>
        <translation>Die Daten auf %1 werden durch die Daten des Clusters ersetzt</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>The node becomes a voter after 5 to 15 minutes and does not count towards quorum until then</source>
        <translation>Der Knoten wird nach 5 bis 15 Minuten stimmberechtigt und zählt bis dahin nicht zum Quorum</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>Voters</source>
        <translation>Stimmberechtigte Knoten</translation>
    </message>
    <message>
        <source>The list of voters is not verified. Required to verify it: %1</source>
        <translation>Die Liste der stimmberechtigten Knoten ist nicht verifiziert. Dafür erforderlich: %1</translation>
    </message>
    <message>
        <source>After removing %1</source>
        <translation>Nach dem Entfernen von %1</translation>
    </message>
    <message>
        <source>After adding %1</source>
        <translation>Nach dem Hinzufügen von %1</translation>
    </message>
    <message>
        <source>Cluster size</source>
        <translation>Clustergröße</translation>
    </message>
    <message numerus="yes">
        <source>The cluster will have %n voters</source>
        <comment>The cluster will have %n voter</comment>
        <translation>
            <numerusform>Der Cluster hat danach %n Stimme</numerusform>
            <numerusform>Der Cluster hat danach %n Stimmen</numerusform>
        </translation>
    </message>
    <message>
        <source>Size limit</source>
        <translation>Größenbeschränkung</translation>
    </message>
    <message>
        <source>More than %1 voters only slow the cluster down</source>
        <translation>Mehr als %1 stimmberechtigte Knoten verlangsamen den Cluster nur</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>One more failure will break an availability rule</source>
        <translation>Ein weiterer Ausfall verletzt eine Verfügbarkeitsregel</translation>
    </message>
    <message>
        <source>%1 of %2 nodes ready</source>
        <translation>%1 von %2 Knoten bereit</translation>
    </message>
    <message>
        <source>%1 and %2 belong to different clusters</source>
        <translation>%1 und %2 gehören zu verschiedenen Clustern</translation>
    </message>
    <message>
        <source>%1 and %2 are the same node</source>
        <translation>%1 und %2 sind derselbe Knoten</translation>
    </message>
    <message>
        <source>%1 hosts are connected, but the reported number of voters is %2</source>
        <translation>%1 Hosts sind verbunden, die gemeldete Stimmenzahl ist aber %2</translation>
    </message>
    <message>
        <source>%1: %2 ready, %3 needed</source>
        <translation>%1: %2 bereit, %3 nötig</translation>
    </message>
    <message>
        <source>%1: claimed by %2 at the same time</source>
        <translation>%1: gleichzeitig beansprucht von %2</translation>
    </message>
    <message>
        <source>%1: no node reports this role</source>
        <translation>%1: kein Knoten meldet diese Rolle</translation>
    </message>
    <message>
        <source>An availability rule is broken</source>
        <translation>Eine Verfügbarkeitsregel ist verletzt</translation>
    </message>
    <message>
        <source>It is unknown whether the availability rules are met</source>
        <translation>Ob die Verfügbarkeitsregeln erfüllt sind, ist unbekannt</translation>
    </message>
    <message>
        <source>%1: too few nodes are ready to take over from %2</source>
        <translation>%1: zu wenige Knoten sind bereit, von %2 zu übernehmen</translation>
    </message>
    <message>
        <source>%1: too few standby nodes would remain for the reserve</source>
        <translation>%1: für die Reserve blieben zu wenige Standby-Knoten</translation>
    </message>
    <message>
        <source>%1: %2 would remain, %3 needed</source>
        <translation>%1: %2 blieben übrig, %3 nötig</translation>
    </message>
    <message>
        <source>The service is unavailable while %1 is offline</source>
        <translation>Der Dienst ist nicht verfügbar, solange %1 offline ist</translation>
    </message>
    <message>
        <source>While %1 is out of service, the availability rules tolerate another failure</source>
        <translation>Solange %1 außer Betrieb ist, tolerieren die Verfügbarkeitsregeln einen weiteren Ausfall</translation>
    </message>
    <message>
        <source>While %1 is out of service, one more failure will break an availability rule</source>
        <translation>Solange %1 außer Betrieb ist, verletzt ein weiterer Ausfall eine Verfügbarkeitsregel</translation>
    </message>
    <message numerus="yes">
        <source>%1 (they may still be serving other clients)</source>
        <comment>%1 (it may still be serving other clients)</comment>
        <translation>
            <numerusform>%1 (er bedient möglicherweise noch andere Clients)</numerusform>
            <numerusform>%1 (sie bedienen möglicherweise noch andere Clients)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (their peers will wait until %2)</source>
        <comment>%1 (its peers will wait until %2)</comment>
        <translation>
            <numerusform>%1 (die anderen Knoten warten bis %2)</numerusform>
            <numerusform>%1 (die anderen Knoten warten bis %2)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 (their peers are still waiting)</source>
        <comment>%1 (its peers are still waiting)</comment>
        <translation>
            <numerusform>%1 (die anderen Knoten warten noch)</numerusform>
            <numerusform>%1 (die anderen Knoten warten noch)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (planned)</source>
        <translation>%1 (geplant)</translation>
    </message>
    <message>
        <source>The state of the cluster is unknown</source>
        <translation>Der Zustand des Clusters ist unbekannt</translation>
    </message>
    <message>
        <source>The status is out of date</source>
        <translation>Der Status ist veraltet</translation>
    </message>
    <message>
        <source>The last response was at %1</source>
        <translation>Die letzte Antwort kam um %1</translation>
    </message>
    <message>
        <source>No node has responded yet</source>
        <translation>Noch hat kein Knoten geantwortet</translation>
    </message>
    <message>
        <source>No node is responding</source>
        <translation>Kein Knoten antwortet</translation>
    </message>
    <message>
        <source>No status has been received since %1</source>
        <translation>Seit %1 wurde kein Status empfangen</translation>
    </message>
    <message>
        <source>This is the only node, so the service stops whenever it is offline</source>
        <translation>Dies ist der einzige Knoten; solange er offline ist, fällt der Dienst aus</translation>
    </message>
    <message>
        <source>This is the only node, so the service is unavailable</source>
        <translation>Dies ist der einzige Knoten, daher ist der Dienst nicht verfügbar</translation>
    </message>
    <message>
        <source>This is the only node, and it is still serving for now</source>
        <translation>Dies ist der einzige Knoten, und er stellt den Dienst vorerst noch bereit</translation>
    </message>
    <message>
        <source>This is the only node, so it is unknown whether the service is available</source>
        <translation>Dies ist der einzige Knoten, daher ist unbekannt, ob der Dienst verfügbar ist</translation>
    </message>
    <message numerus="yes">
        <source>Service will resume when %n more voters are ready</source>
        <comment>Service will resume when %n more voter is ready</comment>
        <translation>
            <numerusform>Der Dienst läuft wieder, sobald %n weitere Stimme bereit ist</numerusform>
            <numerusform>Der Dienst läuft wieder, sobald %n weitere Stimmen bereit sind</numerusform>
        </translation>
    </message>
    <message>
        <source>It is unknown whether the cluster has quorum</source>
        <translation>Ob der Cluster das Quorum hat, ist unbekannt</translation>
    </message>
    <message>
        <source>%1 has contact with a majority, so the cluster is serving, but its fault tolerance is unknown</source>
        <translation>%1 hat Kontakt zu einer Mehrheit; der Cluster arbeitet also, seine Ausfalltoleranz ist aber unbekannt</translation>
    </message>
    <message>
        <source>There may be other voters, so assume that the cluster tolerates no failures</source>
        <translation>Es kann weitere stimmberechtigte Knoten geben; gehen Sie daher davon aus, dass der Cluster keinen Ausfall toleriert</translation>
    </message>
    <message>
        <source>Required to verify the voters: %1</source>
        <translation>Zum Verifizieren der stimmberechtigten Knoten erforderlich: %1</translation>
    </message>
    <message>
        <source>One more failure may stop the cluster</source>
        <translation>Ein weiterer Ausfall kann den Cluster stilllegen</translation>
    </message>
    <message>
        <source>These hosts do not form one cluster</source>
        <translation>Diese Hosts bilden keinen gemeinsamen Cluster</translation>
    </message>
    <message>
        <source>Reconnect and list each member exactly once</source>
        <translation>Verbinden Sie den Cluster neu und geben Sie jedes Mitglied genau einmal an</translation>
    </message>
    <message>
        <source>The provider&apos;s control plane is ready</source>
        <translation>Die Control Plane des Anbieters ist bereit</translation>
    </message>
    <message>
        <source>The provider&apos;s control plane is not ready</source>
        <translation>Die Control Plane des Anbieters ist nicht bereit</translation>
    </message>
    <message>
        <source>Its voters are not visible to Quorate.</source>
        <translation>Ihre stimmberechtigten Knoten sind für Quorate nicht sichtbar.</translation>
    </message>
    <message>
        <source>%1 are ready</source>
        <translation>%1 sind bereit</translation>
    </message>
    <message>
        <source>%1 is draining</source>
        <translation>%1 wird geleert</translation>
    </message>
    <message>
        <source>%1 are draining</source>
        <translation>%1 werden geleert</translation>
    </message>
    <message>
        <source>%1 is drained</source>
        <translation>%1 ist geleert</translation>
    </message>
    <message>
        <source>%1 are drained</source>
        <translation>%1 sind geleert</translation>
    </message>
    <message>
        <source>%1 is updating</source>
        <translation>%1 wird aktualisiert</translation>
    </message>
    <message>
        <source>%1 are updating</source>
        <translation>%1 werden aktualisiert</translation>
    </message>
    <message>
        <source>%1 is restarting</source>
        <translation>%1 startet neu</translation>
    </message>
    <message>
        <source>%1 are restarting</source>
        <translation>%1 starten neu</translation>
    </message>
    <message>
        <source>%1 is starting</source>
        <translation>%1 startet</translation>
    </message>
    <message>
        <source>%1 are starting</source>
        <translation>%1 starten</translation>
    </message>
    <message>
        <source>%1 is joining</source>
        <translation>%1 tritt bei</translation>
    </message>
    <message>
        <source>%1 are joining</source>
        <translation>%1 treten bei</translation>
    </message>
    <message>
        <source>%1 are not ready</source>
        <translation>%1 sind nicht bereit</translation>
    </message>
    <message>
        <source>%1 is stopped</source>
        <translation>%1 ist gestoppt</translation>
    </message>
    <message>
        <source>%1 are stopped</source>
        <translation>%1 sind gestoppt</translation>
    </message>
    <message>
        <source>%1 reports the unknown state &quot;%2&quot;</source>
        <translation>%1 meldet den unbekannten Zustand „%2“</translation>
    </message>
    <message>
        <source>%1 report the unknown state &quot;%2&quot;</source>
        <translation>%1 melden den unbekannten Zustand „%2“</translation>
    </message>
    <message>
        <source>%1 is not connected because a sign-in prompt was not answered</source>
        <translation>%1 ist nicht verbunden, weil eine Anmeldeabfrage nicht beantwortet wurde</translation>
    </message>
    <message>
        <source>%1 are not connected because a sign-in prompt was not answered</source>
        <translation>%1 sind nicht verbunden, weil eine Anmeldeabfrage nicht beantwortet wurde</translation>
    </message>
    <message>
        <source>No node is connected because a sign-in prompt was not answered</source>
        <translation>Kein Knoten ist verbunden, weil eine Anmeldeabfrage nicht beantwortet wurde</translation>
    </message>
    <message>
        <source>%1 does not accept your credentials</source>
        <translation>%1 akzeptiert Ihre Zugangsdaten nicht</translation>
    </message>
    <message>
        <source>%1 do not accept your credentials</source>
        <translation>%1 akzeptieren Ihre Zugangsdaten nicht</translation>
    </message>
    <message>
        <source>No node accepts your credentials</source>
        <translation>Kein Knoten akzeptiert Ihre Zugangsdaten</translation>
    </message>
    <message>
        <source>%1 presents an untrusted host key</source>
        <translation>%1 verwendet einen nicht vertrauenswürdigen Hostschlüssel</translation>
    </message>
    <message>
        <source>%1 present untrusted host keys</source>
        <translation>%1 verwenden nicht vertrauenswürdige Hostschlüssel</translation>
    </message>
    <message>
        <source>No node presents a trusted host key</source>
        <translation>Kein Knoten verwendet einen vertrauenswürdigen Hostschlüssel</translation>
    </message>
    <message>
        <source>%1 sends a response that the system definition cannot parse</source>
        <translation>%1 sendet eine Antwort, die die Systemdefinition nicht auswerten kann</translation>
    </message>
    <message>
        <source>%1 send responses that the system definition cannot parse</source>
        <translation>%1 senden Antworten, die die Systemdefinition nicht auswerten kann</translation>
    </message>
    <message>
        <source>No node sends a response that the system definition can parse</source>
        <translation>Kein Knoten sendet eine Antwort, die die Systemdefinition auswerten kann</translation>
    </message>
    <message>
        <source>%1 presents an untrusted certificate</source>
        <translation>%1 verwendet ein nicht vertrauenswürdiges Zertifikat</translation>
    </message>
    <message>
        <source>%1 present untrusted certificates</source>
        <translation>%1 verwenden nicht vertrauenswürdige Zertifikate</translation>
    </message>
    <message>
        <source>No node presents a trusted certificate</source>
        <translation>Kein Knoten verwendet ein vertrauenswürdiges Zertifikat</translation>
    </message>
    <message>
        <source>%1 cannot be reached</source>
        <translation>%1 ist nicht erreichbar</translation>
    </message>
    <message>
        <source>%1 are unreachable</source>
        <translation>%1 sind nicht erreichbar</translation>
    </message>
    <message>
        <source>Quorate cannot reach any node</source>
        <translation>Quorate kann keinen Knoten erreichen</translation>
    </message>
    <message>
        <source>%1 of %2 voters ready</source>
        <translation>%1 von %2 Stimmen bereit</translation>
    </message>
    <message>
        <source>%1 of %2 known voters ready</source>
        <translation>%1 von %2 bekannten Stimmen bereit</translation>
    </message>
    <message>
        <source>Quorum needs %1</source>
        <translation>Das Quorum erfordert %1 davon</translation>
    </message>
    <message>
        <source>One more failure will stop the cluster</source>
        <translation>Ein weiterer Ausfall legt den Cluster still</translation>
    </message>
    <message>
        <source>A single failure will stop the cluster</source>
        <translation>Schon ein Ausfall legt den Cluster still</translation>
    </message>
    <message numerus="yes">
        <source>The cluster tolerates %n more failures</source>
        <comment>The cluster tolerates %n more failure</comment>
        <translation>
            <numerusform>Der Cluster toleriert %n weiteren Ausfall</numerusform>
            <numerusform>Der Cluster toleriert %n weitere Ausfälle</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The cluster tolerates %n failures</source>
        <comment>The cluster tolerates %n failure</comment>
        <translation>
            <numerusform>Der Cluster toleriert %n Ausfall</numerusform>
            <numerusform>Der Cluster toleriert %n Ausfälle</numerusform>
        </translation>
    </message>
    <message>
        <source>Operational</source>
        <translation>In Betrieb</translation>
    </message>
    <message>
        <source>At risk</source>
        <translation>Gefährdet</translation>
    </message>
    <message>
        <source>Quorum lost</source>
        <translation>Quorum verloren</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>Bestanden</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Cannot read line %1 of the journal: %2</source>
        <translation>Zeile %1 des Journals kann nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>an object, or &quot;none, because …&quot;</source>
        <translation>ein Objekt oder „none, because …“</translation>
    </message>
    <message>
        <source>a SHA-256 hash</source>
        <translation>ein SHA-256-Hash</translation>
    </message>
    <message>
        <source>it is truncated</source>
        <translation>sie ist abgeschnitten</translation>
    </message>
    <message>
        <source>it is not in Quorate&apos;s canonical format</source>
        <translation>sie entspricht nicht dem kanonischen Format von Quorate</translation>
    </message>
    <message>
        <source>Cannot read the manifest: %1</source>
        <translation>Das Manifest kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>Journal record %1 is inconsistent with the plan and the preceding records</source>
        <translation>Journaleintrag %1 passt nicht zum Plan und zu den vorherigen Einträgen</translation>
    </message>
    <message>
        <source>journal record %1</source>
        <translation>Journaleintrag %1</translation>
    </message>
    <message>
        <source>The PDF could not be created (libharu error %1)</source>
        <translation>Die PDF-Datei konnte nicht erstellt werden (libharu-Fehler %1)</translation>
    </message>
    <message>
        <source>Choose a shorter period, or export the report as CSV</source>
        <translation>Wählen Sie einen kürzeren Zeitraum, oder exportieren Sie den Bericht als CSV</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Remove the entry &quot;%1&quot; from the keychain. Quorate will create a new key for the next archive</source>
        <translation>Entfernen Sie den Eintrag „%1“ aus dem Schlüsselbund. Quorate erstellt für das nächste Archiv einen neuen Schlüssel</translation>
    </message>
    <message>
        <source>The archive could not be signed</source>
        <translation>Das Archiv konnte nicht signiert werden</translation>
    </message>
    <message>
        <source>The evidence signing key could not be created</source>
        <translation>Der Signaturschlüssel für Nachweise konnte nicht erstellt werden</translation>
    </message>
    <message>
        <source>The evidence signing key cannot be read</source>
        <translation>Der Signaturschlüssel für Nachweise kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>The evidence signing key does not match its certificate</source>
        <translation>Der Signaturschlüssel für Nachweise passt nicht zu seinem Zertifikat</translation>
    </message>
    <message>
        <source>The signer&apos;s certificate was not created by Quorate</source>
        <translation>Das Zertifikat des Unterzeichners wurde nicht von Quorate erstellt</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Start time</source>
        <translation>Startzeit</translation>
    </message>
    <message>
        <source>End time</source>
        <translation>Endzeit</translation>
    </message>
    <message>
        <source>Licences</source>
        <translation>Lizenzen</translation>
    </message>
    <message>
        <source>Peak usage</source>
        <translation>Spitzennutzung</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Ab</translation>
    </message>
    <message>
        <source>Peak</source>
        <translation>Spitzenwert</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Licence pools</source>
        <translation>Lizenzpools</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Licence number</source>
        <translation>Lizenznummer</translation>
    </message>
    <message>
        <source>Enforcement</source>
        <translation>Durchsetzung</translation>
    </message>
    <message>
        <source>Usage by %1</source>
        <translation>Nutzung nach %1</translation>
    </message>
    <message>
        <source>Hours</source>
        <translation>Stunden</translation>
    </message>
    <message>
        <source>Host connections</source>
        <translation>Hostverbindungen</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Denials</source>
        <translation>Ablehnungen</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Granted at</source>
        <translation>Vergeben um</translation>
    </message>
    <message>
        <source>True denial</source>
        <translation>Echte Ablehnung</translation>
    </message>
    <message>
        <source>The simulation does not cover the time before %1</source>
        <translation>Die Simulation deckt die Zeit vor dem %1 nicht ab</translation>
    </message>
    <message>
        <source>Filtered by %1: %2</source>
        <translation>Gefiltert nach %1: %2</translation>
    </message>
    <message>
        <source>Before %1, only hourly totals are available (deleted: %2 and %3)</source>
        <translation>Für die Zeit vor dem %1 gibt es nur Stundensummen (gelöscht: %2 und %3)</translation>
    </message>
    <message numerus="yes">
        <source>%n sessions</source>
        <comment>%n session</comment>
        <translation>
            <numerusform>%n Sitzung</numerusform>
            <numerusform>%n Sitzungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n denials</source>
        <comment>%n denial</comment>
        <translation>
            <numerusform>%n Ablehnung</numerusform>
            <numerusform>%n Ablehnungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n licences</source>
        <comment>%n licence</comment>
        <translation>
            <numerusform>%n Lizenz</numerusform>
            <numerusform>%n Lizenzen</numerusform>
        </translation>
    </message>
    <message>
        <source>With %1, no requests would have been denied</source>
        <translation>Mit %1 wäre keine Anfrage abgelehnt worden</translation>
    </message>
    <message numerus="yes">
        <source>With %1, %n requests would have been denied, all on one day</source>
        <comment>With %1, %n request would have been denied</comment>
        <extracomment>%1 is a number of licences: &quot;20 licences&quot;.</extracomment>
        <translation>
            <numerusform>Mit %1 wäre %n Anfrage abgelehnt worden</numerusform>
            <numerusform>Mit %1 wären %n Anfragen abgelehnt worden, alle am selben Tag</numerusform>
        </translation>
    </message>
    <message>
        <source>With %1, %2 requests would have been denied, on %3 different days</source>
        <translation>Mit %1 wären %2 Anfragen an %3 verschiedenen Tagen abgelehnt worden</translation>
    </message>
    <message>
        <source>%1 to %2 (%3)</source>
        <translation>%1 bis %2 (%3)</translation>
    </message>
    <message>
        <source>The licences of different pools cannot be combined</source>
        <translation>Die Lizenzen verschiedener Pools lassen sich nicht zusammenfassen</translation>
    </message>
    <message>
        <source>Select one pool first</source>
        <translation>Wählen Sie zuerst einen Pool aus</translation>
    </message>
    <message>
        <source>Licence usage report</source>
        <translation>Bericht zur Lizenznutzung</translation>
    </message>
    <message>
        <source>No sessions were recorded for this selection</source>
        <translation>Für diese Auswahl wurden keine Sitzungen erfasst</translation>
    </message>
    <message numerus="yes">
        <source>Usage peaked at %1 of %n licences on %2</source>
        <comment>Usage peaked at %1 of %n licence on %2</comment>
        <translation>
            <numerusform>Der Spitzenwert von %1 bei %n Lizenz wurde am %2 erreicht</numerusform>
            <numerusform>Der Spitzenwert von %1 bei %n Lizenzen wurde am %2 erreicht</numerusform>
        </translation>
    </message>
    <message>
        <source>Usage peaked at %1 on %2</source>
        <translation>Der Spitzenwert von %1 wurde am %2 erreicht</translation>
    </message>
    <message numerus="yes">
        <source>The data from %1 to %2 (%3) contains %n sessions</source>
        <comment>The data from %1 to %2 (%3) contains %n session</comment>
        <translation>
            <numerusform>Die Daten vom %1 bis %2 (%3) enthalten %n Sitzung</numerusform>
            <numerusform>Die Daten vom %1 bis %2 (%3) enthalten %n Sitzungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n sessions have no end time and count as in use until the end of the data</source>
        <comment>%n session has no end time and counts as in use until the end of the data</comment>
        <translation>
            <numerusform>%n Sitzung hat keine Endzeit und gilt bis zum Ende der Daten als aktiv</numerusform>
            <numerusform>%n Sitzungen haben keine Endzeit und gelten bis zum Ende der Daten als aktiv</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 exceeded its limit, with a peak of %2 for %n licences</source>
        <comment>%1 exceeded its limit, with a peak of %2 for %n licence</comment>
        <translation>
            <numerusform>%1 hat das Limit überschritten: Spitzenwert %2 bei %n Lizenz</numerusform>
            <numerusform>%1 hat das Limit überschritten: Spitzenwert %2 bei %n Lizenzen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 was full, with a peak of %2 of %n licences</source>
        <comment>%1 was full, with a peak of %2 of %n licence</comment>
        <translation>
            <numerusform>%1 war ausgeschöpft: Spitzenwert %2 von %n Lizenz</numerusform>
            <numerusform>%1 war ausgeschöpft: Spitzenwert %2 von %n Lizenzen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 was nearly full, with a peak of %2 of %n licences</source>
        <comment>%1 was nearly full, with a peak of %2 of %n licence</comment>
        <translation>
            <numerusform>%1 war fast ausgeschöpft: Spitzenwert %2 von %n Lizenz</numerusform>
            <numerusform>%1 war fast ausgeschöpft: Spitzenwert %2 von %n Lizenzen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 peaked at %2 of %n licences</source>
        <comment>%1 peaked at %2 of %n licence</comment>
        <translation>
            <numerusform>%1 erreichte einen Spitzenwert von %2 bei %n Lizenz</numerusform>
            <numerusform>%1 erreichte einen Spitzenwert von %2 bei %n Lizenzen</numerusform>
        </translation>
    </message>
    <message>
        <source>Also near or over the limit: %1</source>
        <translation>Ebenfalls nahe am Limit oder darüber: %1</translation>
    </message>
    <message>
        <source>The number of licences is unknown for %1</source>
        <translation>Für %1 ist die Lizenzanzahl unbekannt</translation>
    </message>
    <message>
        <source>None of the %1 pools came close to its limit</source>
        <translation>Keiner der %1 Pools kam seinem Limit nahe</translation>
    </message>
    <message numerus="yes">
        <source>%1 used all %n licences in the last full week of data</source>
        <comment>%1 used its only licence in the last full week of data</comment>
        <translation>
            <numerusform>In der letzten vollen Woche der Daten war bei %1 die einzige Lizenz belegt</numerusform>
            <numerusform>In der letzten vollen Woche der Daten waren bei %1 alle %n Lizenzen belegt</numerusform>
        </translation>
    </message>
    <message>
        <source>At the current growth rate, %1 will reach its limit of %2 around %3 (between %4 and %5)</source>
        <translation>Beim derzeitigen Wachstum erreicht %1 das Limit von %2 etwa am %3 (zwischen %4 und %5)</translation>
    </message>
    <message numerus="yes">
        <source>A forecast needs 8 full weeks of data, but %n are available</source>
        <comment>A forecast needs 8 full weeks of data, but %n is available</comment>
        <translation>
            <numerusform>Eine Prognose erfordert Daten aus 8 vollen Wochen; vorhanden ist %n</numerusform>
            <numerusform>Eine Prognose erfordert Daten aus 8 vollen Wochen; vorhanden sind %n</numerusform>
        </translation>
    </message>
    <message>
        <source>There is no forecast, because the weekly peaks show no steady growth</source>
        <translation>Es gibt keine Prognose, da die wöchentlichen Spitzenwerte nicht stetig wachsen</translation>
    </message>
    <message>
        <source>At the current growth rate, the limit of %1 will not be reached within the forecast range</source>
        <translation>Beim derzeitigen Wachstum wird das Limit von %1 im Prognosezeitraum nicht erreicht</translation>
    </message>
    <message>
        <source>Within limit</source>
        <translation>Im Limit</translation>
    </message>
    <message>
        <source>Nearly full</source>
        <translation>Fast ausgeschöpft</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>Ausgeschöpft</translation>
    </message>
    <message>
        <source>Exceeded</source>
        <translation>Überschritten</translation>
    </message>
    <message>
        <source>There were enough licences</source>
        <translation>Die Lizenzen haben ausgereicht</translation>
    </message>
    <message>
        <source>The data does not show whether there were enough licences</source>
        <translation>Aus den Daten geht nicht hervor, ob die Lizenzen ausgereicht haben</translation>
    </message>
    <message>
        <source>Warning: licences ran low</source>
        <translation>Warnung: Die Lizenzen wurden knapp</translation>
    </message>
    <message>
        <source>Critical: licences ran out</source>
        <translation>Kritisch: Die Lizenzen haben nicht ausgereicht</translation>
    </message>
    <message>
        <source>There is no usage data for this period</source>
        <translation>Für diesen Zeitraum gibt es keine Nutzungsdaten</translation>
    </message>
    <message numerus="yes">
        <source>Usage may be higher than shown, because %n rows of %1 could not be imported</source>
        <comment>Usage may be higher than shown, because %n row of %1 could not be imported</comment>
        <translation>
            <numerusform>Die Nutzung kann höher sein als angezeigt, da %n Zeile aus %1 nicht importiert werden konnte</numerusform>
            <numerusform>Die Nutzung kann höher sein als angezeigt, da %n Zeilen aus %1 nicht importiert werden konnten</numerusform>
        </translation>
    </message>
    <message>
        <source>Recent usage could not be read from %1</source>
        <translation>Die aktuellen Nutzungsdaten von %1 konnten nicht gelesen werden</translation>
    </message>
    <message numerus="yes">
        <source>There is no usage data for %n days of this period</source>
        <comment>There is no usage data for %n day of this period</comment>
        <translation>
            <numerusform>Für %n Tag dieses Zeitraums gibt es keine Nutzungsdaten</numerusform>
            <numerusform>Für %n Tage dieses Zeitraums gibt es keine Nutzungsdaten</numerusform>
        </translation>
    </message>
    <message>
        <source>The data for %1 does not cover the whole period</source>
        <translation>Die Daten für %1 decken nicht den ganzen Zeitraum ab</translation>
    </message>
    <message>
        <source>Reservations filled the pool or requests were queued for %1</source>
        <translation>Bei %1 war der Pool durch Reservierungen ausgeschöpft, oder Anfragen mussten warten</translation>
    </message>
    <message>
        <source>Usage of %1 may be higher than shown, because licences were already in use at the start of the log. Import the earlier log too</source>
        <translation>Die Nutzung von %1 kann höher sein als angezeigt, da zu Beginn des Protokolls bereits Lizenzen belegt waren. Importieren Sie auch das vorherige Protokoll</translation>
    </message>
    <message>
        <source>No licences were in use in this selection</source>
        <translation>In dieser Auswahl waren keine Lizenzen belegt</translation>
    </message>
    <message numerus="yes">
        <source>%n requests were denied and not granted on retry</source>
        <comment>%n request was denied and not granted on retry</comment>
        <translation>
            <numerusform>%n Anfrage wurde abgelehnt und auch danach nicht erfüllt</numerusform>
            <numerusform>%n Anfragen wurden abgelehnt und auch danach nicht erfüllt</numerusform>
        </translation>
    </message>
    <message>
        <source>Only usage that matches the filter is counted</source>
        <translation>Gezählt wird nur die Nutzung, die dem Filter entspricht</translation>
    </message>
    <message>
        <source>%1 of step %2</source>
        <translation>%1 von Schritt %2</translation>
    </message>
    <message>
        <source>Missing: %1</source>
        <translation>Fehlt: %1</translation>
    </message>
    <message>
        <source>Files not listed in the manifest: %1</source>
        <translation>Nicht im Manifest aufgeführte Dateien: %1</translation>
    </message>
    <message>
        <source>All expected files are present, and no others</source>
        <translation>Alle erwarteten Dateien sind vorhanden, und keine weiteren</translation>
    </message>
    <message>
        <source>The archive is not signed, so its origin cannot be verified (%1)</source>
        <translation>Das Archiv ist nicht signiert; seine Herkunft lässt sich daher nicht prüfen (%1)</translation>
    </message>
    <message>
        <source>The certificate does not match the one in the manifest</source>
        <translation>Das Zertifikat stimmt nicht mit dem im Manifest überein</translation>
    </message>
    <message>
        <source>The signature does not match the manifest; one of them was modified</source>
        <translation>Die Signatur passt nicht zum Manifest; eines von beiden wurde verändert</translation>
    </message>
    <message>
        <source>The manifest is signed by %1</source>
        <translation>Das Manifest ist von %1 signiert</translation>
    </message>
    <message>
        <source>%1 is a known signer, but this archive uses a different key and may be forged. Verify the fingerprint with the signer</source>
        <translation>%1 ist ein bekannter Unterzeichner, aber dieses Archiv verwendet einen anderen Schlüssel und ist möglicherweise gefälscht. Gleichen Sie den Fingerabdruck mit dem Unterzeichner ab</translation>
    </message>
    <message>
        <source>The manifest does not list %1</source>
        <translation>Das Manifest führt %1 nicht auf</translation>
    </message>
    <message>
        <source>%1 does not match the manifest; it was modified</source>
        <translation>%1 stimmt nicht mit dem Manifest überein; die Datei wurde verändert</translation>
    </message>
    <message>
        <source>%1 is unchanged</source>
        <translation>%1 ist unverändert</translation>
    </message>
    <message>
        <source>The journal ends with record %1; the manifest says record %2</source>
        <translation>Das Journal endet mit Eintrag %1, laut Manifest aber mit Eintrag %2</translation>
    </message>
    <message numerus="yes">
        <source>The journal&apos;s hash chain is intact (%n records)</source>
        <comment>The journal&apos;s hash chain is intact (%n record)</comment>
        <translation>
            <numerusform>Die Hash-Kette des Journals ist intakt (%n Eintrag)</numerusform>
            <numerusform>Die Hash-Kette des Journals ist intakt (%n Einträge)</numerusform>
        </translation>
    </message>
    <message>
        <source>The plan does not match the hash in the manifest</source>
        <translation>Der Plan stimmt nicht mit dem Hash im Manifest überein</translation>
    </message>
    <message>
        <source>The plan matches the hash in the manifest</source>
        <translation>Der Plan stimmt mit dem Hash im Manifest überein</translation>
    </message>
    <message>
        <source>The run cannot be replayed without the plan and journal</source>
        <translation>Ohne Plan und Journal lässt sich der Lauf nicht nachvollziehen</translation>
    </message>
    <message>
        <source>The journal ends with &quot;%1&quot;; the manifest says &quot;%2&quot;</source>
        <translation>Das Journal endet mit „%1“, laut Manifest aber mit „%2“</translation>
    </message>
    <message>
        <source>Replaying the journal gives the result &quot;%1&quot;</source>
        <translation>Das Nachvollziehen des Journals ergibt „%1“</translation>
    </message>
    <message>
        <source>report.json matches the journal</source>
        <translation>report.json stimmt mit dem Journal überein</translation>
    </message>
    <message>
        <source>report.json differs from the journal in: %1</source>
        <translation>report.json weicht vom Journal ab: %1</translation>
    </message>
    <message>
        <source>report.html matches the journal</source>
        <translation>report.html stimmt mit dem Journal überein</translation>
    </message>
    <message>
        <source>report.html does not match the journal; it was modified</source>
        <translation>report.html stimmt nicht mit dem Journal überein; die Datei wurde verändert</translation>
    </message>
    <message>
        <source>report.html is unchanged since a known signer signed it</source>
        <translation>report.html ist unverändert, seit ein bekannter Unterzeichner die Datei signiert hat</translation>
    </message>
    <message>
        <source>report.html cannot be verified, because another version (%1) created it and may word it differently. Rely on report.json</source>
        <translation>report.html kann nicht geprüft werden, weil eine andere Version (%1) die Datei erstellt hat und anders formulieren kann. Maßgeblich ist report.json</translation>
    </message>
    <message>
        <source>Missing: manifest.json</source>
        <translation>Fehlt: manifest.json</translation>
    </message>
    <message>
        <source>Intact: unchanged since %1 signed it. Verify the fingerprint with the signer</source>
        <translation>Intakt: unverändert seit der Signatur durch %1. Gleichen Sie den Fingerabdruck mit dem Unterzeichner ab</translation>
    </message>
    <message>
        <source>Not fully verified: %1</source>
        <translation>Nicht vollständig geprüft: %1</translation>
    </message>
    <message>
        <source>Consistent, but unsigned: the archive&apos;s origin cannot be verified</source>
        <translation>Stimmig, aber nicht signiert: Die Herkunft des Archivs lässt sich nicht prüfen</translation>
    </message>
    <message>
        <source>Verification failed: %1</source>
        <translation>Prüfung fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Do not rely on this archive. Request a new copy</source>
        <translation>Verlassen Sie sich nicht auf dieses Archiv. Fordern Sie eine neue Kopie an</translation>
    </message>
    <message>
        <source>%1 is larger than %2 bytes</source>
        <translation>%1 ist größer als %2 Bytes</translation>
    </message>
    <message>
        <source>Cannot read the archive: %1</source>
        <translation>Das Archiv kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>The archive</source>
        <translation>Das Archiv</translation>
    </message>
    <message>
        <source>The archive has an unexpected entry &quot;%1&quot;: evidence contains only regular files, no folders</source>
        <translation>Das Archiv enthält den unerwarteten Eintrag „%1“: Ein Nachweis besteht nur aus regulären Dateien ohne Ordner</translation>
    </message>
    <message>
        <source>The archive contains %1 twice</source>
        <translation>Das Archiv enthält %1 doppelt</translation>
    </message>
    <message>
        <source>Cannot create the archive: %1</source>
        <translation>Das Archiv kann nicht erstellt werden: %1</translation>
    </message>
    <message>
        <source>This is not a ZIP archive</source>
        <translation>Dies ist kein ZIP-Archiv</translation>
    </message>
    <message>
        <source>The archive has more than %1 files</source>
        <translation>Das Archiv hat mehr als %1 Dateien</translation>
    </message>
    <message>
        <source>The run is paused</source>
        <translation>Der Lauf ist angehalten</translation>
    </message>
    <message>
        <source>Resume when you are ready.</source>
        <translation>Setzen Sie den Lauf fort, sobald Sie bereit sind.</translation>
    </message>
    <message>
        <source>The run was interrupted and is not making progress</source>
        <translation>Der Lauf wurde unterbrochen und wird derzeit nicht ausgeführt</translation>
    </message>
    <message>
        <source>Resume the run. Quorate first checks every node to find out what was completed.</source>
        <translation>Setzen Sie den Lauf fort. Quorate prüft zuerst auf jedem Knoten, was bereits abgeschlossen ist.</translation>
    </message>
    <message>
        <source>The run stopped because its journal cannot be written</source>
        <translation>Der Lauf wurde angehalten, weil sein Journal nicht geschrieben werden kann</translation>
    </message>
    <message>
        <source>Free up disk space on this computer, then resume.</source>
        <translation>Geben Sie auf diesem Computer Speicherplatz frei und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>The maintenance lease is in use</source>
        <translation>Die Wartungssperre ist belegt</translation>
    </message>
    <message>
        <source>Contact its holder or wait until the lease is released, then resume.</source>
        <translation>Wenden Sie sich an den Inhaber oder warten Sie, bis die Sperre freigegeben ist. Setzen Sie den Lauf dann fort.</translation>
    </message>
    <message>
        <source>Another operator has taken over the maintenance lease</source>
        <translation>Ein anderer Administrator hat die Wartungssperre übernommen</translation>
    </message>
    <message>
        <source>Find out who is working on the cluster, then resume to request the lease again.</source>
        <translation>Klären Sie, wer am Cluster arbeitet. Setzen Sie den Lauf dann fort, um die Sperre erneut anzufordern.</translation>
    </message>
    <message>
        <source>Cannot acquire the maintenance lease</source>
        <translation>Die Wartungssperre kann nicht gesetzt werden</translation>
    </message>
    <message>
        <source>Check the connection to the cluster, then resume.</source>
        <translation>Prüfen Sie die Verbindung zum Cluster und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>The plan is out of date for %1</source>
        <translation>Der Plan ist für %1 nicht mehr aktuell</translation>
    </message>
    <message>
        <source>Cancel this run and create a new plan. It will skip nodes that are already upgraded.</source>
        <translation>Brechen Sie diesen Lauf ab und erstellen Sie einen neuen Plan. Bereits aktualisierte Knoten werden dabei übersprungen.</translation>
    </message>
    <message>
        <source>Then resume to repeat the quorum check.</source>
        <translation>Setzen Sie den Lauf dann fort, um die Quorumprüfung zu wiederholen.</translation>
    </message>
    <message>
        <source>The quorum check for %1 was inconclusive</source>
        <translation>Die Quorumprüfung für %1 lieferte kein eindeutiges Ergebnis</translation>
    </message>
    <message>
        <source>Make sure that every node responds, then resume to repeat the quorum check.</source>
        <translation>Stellen Sie sicher, dass alle Knoten antworten. Setzen Sie den Lauf dann fort, um die Quorumprüfung zu wiederholen.</translation>
    </message>
    <message>
        <source>The checks for %1 did not pass</source>
        <translation>Die Prüfungen für %1 wurden nicht bestanden</translation>
    </message>
    <message>
        <source>Fix these problems, then resume to repeat the checks.</source>
        <translation>Beheben Sie diese Probleme. Setzen Sie den Lauf dann fort, um die Prüfungen zu wiederholen.</translation>
    </message>
    <message>
        <source>The checks for %1 reported warnings</source>
        <translation>Die Prüfungen für %1 haben Warnungen ergeben</translation>
    </message>
    <message>
        <source>Fix these problems and check again, or accept the warnings.</source>
        <translation>Beheben Sie diese Probleme und prüfen Sie erneut, oder akzeptieren Sie die Warnungen.</translation>
    </message>
    <message>
        <source>&quot;%2&quot; was not started because %1 is not responding</source>
        <translation>„%2“ wurde nicht gestartet, weil %1 nicht antwortet</translation>
    </message>
    <message>
        <source>Check the node and its network connection, then resume.</source>
        <translation>Prüfen Sie den Knoten und seine Netzwerkverbindung und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>&quot;%2&quot; was not started because %1 was returned to service</source>
        <translation>„%2“ wurde nicht gestartet, weil %1 wieder in Betrieb genommen wurde</translation>
    </message>
    <message>
        <source>Find out why. Then drain the node from its own console and resume, or cancel this run and plan again.</source>
        <translation>Klären Sie den Grund. Leeren Sie den Knoten dann über seine eigene Konsole und setzen Sie den Lauf fort, oder brechen Sie den Lauf ab und planen Sie neu.</translation>
    </message>
    <message>
        <source>The planned package is not ready on %1</source>
        <translation>Das geplante Paket steht auf %1 nicht bereit</translation>
    </message>
    <message>
        <source>Stage the package again, then resume.</source>
        <translation>Stellen Sie das Paket erneut bereit und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>&quot;%2&quot; failed on %1</source>
        <translation>„%2“ ist auf %1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>Fix the problem that the node reported, then retry the step.</source>
        <translation>Beheben Sie das vom Knoten gemeldete Problem und wiederholen Sie den Schritt.</translation>
    </message>
    <message>
        <source>Cannot determine whether &quot;%2&quot; was completed on %1</source>
        <translation>Es lässt sich nicht feststellen, ob „%2“ auf %1 abgeschlossen wurde</translation>
    </message>
    <message>
        <source>Inspect the node and fix the problem, then retry the step. It is repeated only if the node confirms that it was not completed.</source>
        <translation>Untersuchen Sie den Knoten, beheben Sie das Problem und wiederholen Sie den Schritt. Er wird nur erneut ausgeführt, wenn der Knoten bestätigt, dass er nicht abgeschlossen wurde.</translation>
    </message>
    <message>
        <source>The outcome of &quot;%2&quot; on %1 is unknown</source>
        <translation>Das Ergebnis von „%2“ auf %1 ist unbekannt</translation>
    </message>
    <message>
        <source>Read the step&apos;s output and inspect the node. Then run the step again, or mark it as done.</source>
        <translation>Lesen Sie die Ausgabe des Schritts und untersuchen Sie den Knoten. Führen Sie den Schritt dann erneut aus oder markieren Sie ihn als erledigt.</translation>
    </message>
    <message>
        <source>&quot;%2&quot; was not started because %1 still has the leading role</source>
        <translation>„%2“ wurde nicht gestartet, weil %1 noch die führende Rolle hat</translation>
    </message>
    <message>
        <source>Move the role to another node manually, then resume.</source>
        <translation>Übertragen Sie die Rolle manuell auf einen anderen Knoten und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>The run cannot continue safely</source>
        <translation>Der Lauf kann nicht sicher fortgesetzt werden</translation>
    </message>
    <message>
        <source>Verify the new host key and update your known hosts file, then resume.</source>
        <translation>Verifizieren Sie den neuen Hostschlüssel, aktualisieren Sie Ihre Datei der bekannten Hosts und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>&quot;%2&quot; timed out on %1</source>
        <translation>„%2“ hat auf %1 das Zeitlimit überschritten</translation>
    </message>
    <message>
        <source>Check the node&apos;s own console. Then keep waiting, or cancel the run.</source>
        <translation>Prüfen Sie die Konsole des Knotens. Warten Sie dann weiter oder brechen Sie den Lauf ab.</translation>
    </message>
    <message>
        <source>The upgrade failed on %1</source>
        <translation>Das Upgrade ist auf %1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>Check the upgrade log on the node. To repeat the installation, end this run and plan again.</source>
        <translation>Prüfen Sie das Upgrade-Protokoll auf dem Knoten. Um die Installation zu wiederholen, beenden Sie diesen Lauf und planen Sie neu.</translation>
    </message>
    <message>
        <source>%1 is responding again but failed its own verification</source>
        <translation>%1 antwortet wieder, hat aber die eigene Verifizierung nicht bestanden</translation>
    </message>
    <message>
        <source>Repair the node with the vendor&apos;s tools, then resume.</source>
        <translation>Reparieren Sie den Knoten mit den Werkzeugen des Herstellers und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>&quot;%2&quot; was completed on %1, but the result cannot be verified</source>
        <translation>„%2“ wurde auf %1 abgeschlossen, das Ergebnis lässt sich aber nicht verifizieren</translation>
    </message>
    <message>
        <source>Check the service on the node, then resume to verify it again.</source>
        <translation>Prüfen Sie den Dienst auf dem Knoten. Setzen Sie den Lauf dann fort, um ihn erneut zu verifizieren.</translation>
    </message>
    <message>
        <source>All steps have finished, but a cleanup task is still pending</source>
        <translation>Alle Schritte sind abgeschlossen, aber eine Aufräumaufgabe ist noch offen</translation>
    </message>
    <message>
        <source>Complete the task manually, then cancel the run to end it.</source>
        <translation>Erledigen Sie die Aufgabe manuell und brechen Sie den Lauf dann ab, um ihn zu beenden.</translation>
    </message>
    <message>
        <source>The manual step &quot;%2&quot; is not done</source>
        <translation>Der manuelle Schritt „%2“ ist nicht erledigt</translation>
    </message>
    <message>
        <source>Resume to return to this step.</source>
        <translation>Setzen Sie den Lauf fort, um zu diesem Schritt zurückzukehren.</translation>
    </message>
    <message>
        <source>A value for &quot;%2&quot; is missing</source>
        <translation>Ein Wert für „%2“ fehlt</translation>
    </message>
    <message>
        <source>Find the value in the output or on the node, then enter it.</source>
        <translation>Ermitteln Sie den Wert in der Ausgabe oder auf dem Knoten und geben Sie ihn ein.</translation>
    </message>
    <message>
        <source>Cannot determine whether &quot;%2&quot; is needed</source>
        <translation>Es lässt sich nicht feststellen, ob „%2“ erforderlich ist</translation>
    </message>
    <message>
        <source>Inspect the node. Then check again, run the step or skip it.</source>
        <translation>Untersuchen Sie den Knoten. Prüfen Sie dann erneut, führen Sie den Schritt aus oder überspringen Sie ihn.</translation>
    </message>
    <message>
        <source>The next part would not finish within the maintenance window</source>
        <translation>Der nächste Abschnitt würde nicht innerhalb des Wartungsfensters abgeschlossen</translation>
    </message>
    <message>
        <source>Continue outside the window, or cancel the run and plan the rest for another window.</source>
        <translation>Fahren Sie außerhalb des Wartungsfensters fort, oder brechen Sie den Lauf ab und planen Sie den Rest für ein anderes Wartungsfenster.</translation>
    </message>
    <message>
        <source>The outage was not started because a node is not responding</source>
        <translation>Die geplante Ausfallzeit wurde nicht begonnen, weil ein Knoten nicht antwortet</translation>
    </message>
    <message>
        <source>The connection to %1 was lost and cannot be reopened</source>
        <translation>Die Verbindung zu %1 wurde getrennt und kann nicht wiederhergestellt werden</translation>
    </message>
    <message>
        <source>Restore access to the node, then resume.</source>
        <translation>Stellen Sie den Zugang zum Knoten wieder her und setzen Sie den Lauf fort.</translation>
    </message>
    <message>
        <source>The outage continues until the stopped services are started again</source>
        <translation>Die Ausfallzeit dauert an, bis die gestoppten Dienste wieder gestartet sind</translation>
    </message>
    <message>
        <source>The product upgrades the other nodes automatically</source>
        <translation>Das Produkt aktualisiert die übrigen Knoten automatisch</translation>
    </message>
    <message>
        <source>This run is working only on %1</source>
        <translation>Dieser Lauf arbeitet nur an %1</translation>
    </message>
    <message>
        <source>No further commands are being sent to the node</source>
        <translation>Es werden keine weiteren Befehle an den Knoten gesendet</translation>
    </message>
    <message>
        <source>No changes were made to any node</source>
        <translation>An den Knoten wurde nichts geändert</translation>
    </message>
    <message>
        <source>This run is not keeping any node out of service</source>
        <translation>Dieser Lauf hält keinen Knoten außer Betrieb</translation>
    </message>
    <message>
        <source>Its users were not interrupted</source>
        <translation>Seine Benutzer wurden nicht unterbrochen</translation>
    </message>
    <message>
        <source>This step requires a value: %1</source>
        <translation>Dieser Schritt erfordert einen Wert: %1</translation>
    </message>
    <message>
        <source>Enter the value when you confirm the step</source>
        <translation>Geben Sie den Wert beim Bestätigen des Schritts ein</translation>
    </message>
    <message>
        <source>This step does not take a value</source>
        <translation>Für diesen Schritt ist kein Wert vorgesehen</translation>
    </message>
    <message>
        <source>Correct the value and confirm the step again</source>
        <translation>Korrigieren Sie den Wert und bestätigen Sie den Schritt erneut</translation>
    </message>
    <message>
        <source>Confirmed by %1</source>
        <translation>Bestätigt von %1</translation>
    </message>
    <message>
        <source>Abandoned because the run was ended</source>
        <translation>Nicht abgeschlossen, weil der Lauf beendet wurde</translation>
    </message>
    <message>
        <source>Failed, and the run was cancelled</source>
        <translation>Fehlgeschlagen; der Lauf wurde abgebrochen</translation>
    </message>
    <message>
        <source>The run was cancelled</source>
        <translation>Der Lauf wurde abgebrochen</translation>
    </message>
    <message>
        <source>Warnings accepted by %1</source>
        <translation>Warnungen akzeptiert von %1</translation>
    </message>
    <message>
        <source>Skipped by %1</source>
        <translation>Übersprungen von %1</translation>
    </message>
    <message>
        <source>The node is already running %1</source>
        <translation>Der Knoten läuft bereits mit %1</translation>
    </message>
    <message>
        <source>No updates are available</source>
        <translation>Es sind keine Updates verfügbar</translation>
    </message>
    <message>
        <source>The check for updates was skipped</source>
        <translation>Die Suche nach Updates wurde übersprungen</translation>
    </message>
    <message>
        <source>%1 does not report whether updates are available</source>
        <translation>%1 meldet nicht, ob Updates verfügbar sind</translation>
    </message>
    <message>
        <source>No restart is needed</source>
        <translation>Kein Neustart erforderlich</translation>
    </message>
    <message>
        <source>%1 does not report whether it needs a reboot</source>
        <translation>%1 meldet nicht, ob ein Neustart erforderlich ist</translation>
    </message>
    <message>
        <source>The node is not the leader</source>
        <translation>Der Knoten ist nicht der Leader</translation>
    </message>
    <message>
        <source>The node has not restarted</source>
        <translation>Der Knoten wurde nicht neu gestartet</translation>
    </message>
    <message>
        <source>%2 does not report the fact &quot;%1&quot;</source>
        <translation>%2 meldet das Merkmal „%1“ nicht</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is false on this node</source>
        <translation>„%1“ trifft auf diesen Knoten nicht zu</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is true on this node</source>
        <translation>„%1“ trifft auf diesen Knoten zu</translation>
    </message>
    <message>
        <source>Not needed</source>
        <translation>Nicht erforderlich</translation>
    </message>
    <message>
        <source>No cleanup is needed</source>
        <translation>Es muss nichts aufgeräumt werden</translation>
    </message>
    <message>
        <source>There is nothing to verify</source>
        <translation>Es gibt nichts zu verifizieren</translation>
    </message>
    <message>
        <source>%1 has not responded</source>
        <translation>%1 hat nicht geantwortet</translation>
    </message>
    <message>
        <source>The node reported a failure</source>
        <translation>Der Knoten hat einen Fehler gemeldet</translation>
    </message>
    <message>
        <source>Completed (confirmed by a later check)</source>
        <translation>Abgeschlossen (durch spätere Prüfung bestätigt)</translation>
    </message>
    <message>
        <source>The action is still running</source>
        <translation>Die Aktion läuft noch</translation>
    </message>
    <message>
        <source>The action was completed but has since been reverted</source>
        <translation>Die Aktion wurde abgeschlossen, aber inzwischen rückgängig gemacht</translation>
    </message>
    <message>
        <source>The node started the action and reported that it failed</source>
        <translation>Der Knoten hat die Aktion gestartet und als fehlgeschlagen gemeldet</translation>
    </message>
    <message>
        <source>The cluster cannot yet confirm whether the action was completed</source>
        <translation>Der Cluster kann noch nicht bestätigen, ob die Aktion abgeschlossen wurde</translation>
    </message>
    <message>
        <source>Then resume the run</source>
        <translation>Setzen Sie den Lauf dann fort</translation>
    </message>
    <message>
        <source>the next step is &quot;%1&quot;</source>
        <translation>Der nächste Schritt ist „%1“</translation>
    </message>
    <message numerus="yes">
        <source>The request was sent %n times, but the node did not start the action</source>
        <comment>The request was sent %n time, but the node did not start the action</comment>
        <translation>
            <numerusform>Die Anfrage wurde %n-mal gesendet, aber der Knoten hat die Aktion nicht gestartet</numerusform>
            <numerusform>Die Anfrage wurde %n-mal gesendet, aber der Knoten hat die Aktion nicht gestartet</numerusform>
        </translation>
    </message>
    <message>
        <source>Not started because the run was cancelled</source>
        <translation>Nicht gestartet, weil der Lauf abgebrochen wurde</translation>
    </message>
    <message>
        <source>The node accepted the job, but no longer has a record of it</source>
        <translation>Der Knoten hat den Job angenommen, führt ihn aber nicht mehr in seinen Aufzeichnungen</translation>
    </message>
    <message>
        <source>Completed</source>
        <translation>Abgeschlossen</translation>
    </message>
    <message>
        <source>Postponed: %1 is now the leader, so the other nodes go first</source>
        <translation>Zurückgestellt: %1 ist jetzt Leader, daher kommen die anderen Knoten zuerst an die Reihe</translation>
    </message>
    <message>
        <source>&quot;%1&quot; was skipped on %2</source>
        <translation>„%1“ wurde auf %2 übersprungen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; was skipped</source>
        <translation>„%1“ wurde übersprungen</translation>
    </message>
    <message numerus="yes">
        <source>%1 were not upgraded</source>
        <comment>%1 was not upgraded</comment>
        <translation>
            <numerusform>%1 wurde nicht aktualisiert</numerusform>
            <numerusform>%1 wurden nicht aktualisiert</numerusform>
        </translation>
    </message>
    <message>
        <source>the window closed %1 ago</source>
        <translation>Das Wartungsfenster ist seit %1 geschlossen</translation>
    </message>
    <message>
        <source>it needs about %1, but the time remaining is %2</source>
        <translation>Benötigte Zeit: etwa %1, verbleibende Zeit: %2</translation>
    </message>
    <message>
        <source>Not all nodes have been polled yet</source>
        <translation>Es wurden noch nicht alle Knoten abgefragt</translation>
    </message>
    <message>
        <source>All checks passed</source>
        <translation>Alle Prüfungen bestanden</translation>
    </message>
    <message>
        <source>Passed with accepted warnings: %1</source>
        <translation>Bestanden mit akzeptierten Warnungen: %1</translation>
    </message>
    <message>
        <source>it is now running %1 instead of %2</source>
        <translation>Der Knoten läuft inzwischen mit %1 statt %2</translation>
    </message>
    <message>
        <source>Cannot take %1 out of service while %2 is out of service</source>
        <translation>%1 kann nicht außer Betrieb genommen werden, solange %2 außer Betrieb ist</translation>
    </message>
    <message>
        <source>the node does not have package %1</source>
        <translation>Paket %1 ist auf dem Knoten nicht vorhanden</translation>
    </message>
    <message>
        <source>the node has not verified it (%1)</source>
        <translation>Der Knoten hat es nicht verifiziert (%1)</translation>
    </message>
    <message>
        <source>its SHA-256 is %1 instead of %2</source>
        <translation>Die SHA-256-Prüfsumme lautet %1 statt %2</translation>
    </message>
    <message>
        <source>The plan does not define an action for this step</source>
        <translation>Der Plan legt für diesen Schritt keine Aktion fest</translation>
    </message>
    <message>
        <source>Ready on %1</source>
        <translation>Bereit mit %1</translation>
    </message>
    <message>
        <source>it restarted on %1 instead of %2</source>
        <translation>Der Knoten ist mit %1 statt %2 neu gestartet</translation>
    </message>
    <message>
        <source>it is running %1 instead of %2</source>
        <translation>Der Knoten läuft mit %1 statt %2</translation>
    </message>
    <message>
        <source>When the run stopped, the node was online and the cluster had quorum</source>
        <translation>Als der Lauf anhielt, war der Knoten online und der Cluster hatte ein Quorum</translation>
    </message>
    <message>
        <source>%1 must remain stable for %2</source>
        <translation>%1 muss %2 lang stabil bleiben</translation>
    </message>
    <message>
        <source>%1 has not reported its version</source>
        <translation>%1 hat keine Version gemeldet</translation>
    </message>
    <message>
        <source>The nodes do not agree on the cluster&apos;s state</source>
        <translation>Die Knoten melden unterschiedliche Zustände des Clusters</translation>
    </message>
    <message>
        <source>The rule &quot;%1&quot; is not met</source>
        <translation>Die Regel „%1“ ist nicht erfüllt</translation>
    </message>
    <message>
        <source>The cluster has only %1 of %2 voters</source>
        <translation>Der Cluster hat nur %1 von %2 stimmberechtigten Knoten</translation>
    </message>
    <message>
        <source>%1 is still running on %2</source>
        <translation>%1 läuft noch auf %2</translation>
    </message>
    <message>
        <source>a known value</source>
        <translation>ein bekannter Wert</translation>
    </message>
    <message>
        <source>a command name</source>
        <translation>ein Befehlsname</translation>
    </message>
    <message>
        <source>an event name</source>
        <translation>ein Ereignisname</translation>
    </message>
    <message>
        <source>The journal is damaged or was modified: %1</source>
        <translation>Das Journal ist beschädigt oder wurde verändert: %1</translation>
    </message>
    <message>
        <source>Do not resume this run. Inspect the nodes and create a new plan</source>
        <translation>Setzen Sie diesen Lauf nicht fort. Untersuchen Sie die Knoten und erstellen Sie einen neuen Plan</translation>
    </message>
    <message>
        <source>The run was started with plan %1, but its saved plan is %2</source>
        <translation>Der Lauf wurde mit Plan %1 gestartet, gespeichert ist aber Plan %2</translation>
    </message>
    <message>
        <source>record %1 does not belong to this plan</source>
        <translation>Eintrag %1 gehört nicht zu diesem Plan</translation>
    </message>
    <message>
        <source>record %1 is missing</source>
        <translation>Eintrag %1 fehlt</translation>
    </message>
    <message>
        <source>record %1 does not follow the previous record</source>
        <translation>Eintrag %1 schließt nicht an den vorherigen Eintrag an</translation>
    </message>
    <message>
        <source>record %1 was changed</source>
        <translation>Eintrag %1 wurde geändert</translation>
    </message>
    <message>
        <source>%1 will stay on its current version. The cluster will be on mixed versions until it is upgraded</source>
        <translation>%1 bleibt auf der aktuellen Version. Bis zum Upgrade dieses Knotens läuft der Cluster mit gemischten Versionen</translation>
    </message>
    <message>
        <source>There will be no backup to restore</source>
        <translation>Es wird keine Sicherung für eine Wiederherstellung geben</translation>
    </message>
    <message>
        <source>The run will continue although some nodes are not ready. Quorum checks still apply</source>
        <translation>Der Lauf wird fortgesetzt, obwohl nicht alle Knoten bereit sind. Die Quorumprüfungen gelten weiterhin</translation>
    </message>
    <message>
        <source>&quot;%1&quot; will be skipped on %2</source>
        <translation>„%1“ wird auf %2 übersprungen</translation>
    </message>
    <message>
        <source>Skip &quot;%1&quot;</source>
        <translation>„%1“ überspringen</translation>
    </message>
    <message>
        <source>Quorate checks the cluster again before it continues</source>
        <translation>Quorate prüft den Cluster erneut, bevor der Lauf fortgesetzt wird</translation>
    </message>
    <message>
        <source>Quorate will end the outage first</source>
        <translation>Quorate beendet zuerst die Ausfallzeit</translation>
    </message>
    <message>
        <source>Quorate will verify that %1 is in service, then stop</source>
        <translation>Quorate verifiziert, dass %1 in Betrieb ist, und beendet dann den Lauf</translation>
    </message>
    <message>
        <source>Quorate will return %1 to service, then stop</source>
        <translation>Quorate nimmt %1 wieder in Betrieb und beendet dann den Lauf</translation>
    </message>
    <message>
        <source>%1 will be restarted, even if its installation failed</source>
        <translation>%1 wird neu gestartet, auch wenn die Installation fehlgeschlagen ist</translation>
    </message>
    <message>
        <source>Quorate will clean up: %1</source>
        <translation>Quorate räumt auf: %1</translation>
    </message>
    <message>
        <source>The cluster will be left on mixed versions (%1 of %2 nodes upgraded)</source>
        <translation>Der Cluster bleibt auf gemischten Versionen (%1 von %2 Knoten aktualisiert)</translation>
    </message>
    <message>
        <source>Quorate will stop without making further changes to the cluster</source>
        <translation>Quorate beendet den Lauf ohne weitere Änderungen am Cluster</translation>
    </message>
    <message>
        <source>Cancel run</source>
        <translation>Lauf abbrechen</translation>
    </message>
    <message>
        <source>Mark as done</source>
        <translation>Als erledigt markieren</translation>
    </message>
    <message>
        <source>Enter value</source>
        <translation>Wert eingeben</translation>
    </message>
    <message>
        <source>The run continues with this value. Your name is recorded</source>
        <translation>Der Lauf wird mit diesem Wert fortgesetzt. Ihr Name wird protokolliert</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Continue outside the window</source>
        <translation>Außerhalb des Wartungsfensters fortfahren</translation>
    </message>
    <message>
        <source>This applies only to the next node or outage. Your name is recorded</source>
        <translation>Dies gilt nur für den nächsten Knoten oder die nächste Ausfallzeit. Ihr Name wird protokolliert</translation>
    </message>
    <message>
        <source>Run step</source>
        <translation>Schritt ausführen</translation>
    </message>
    <message>
        <source>The step runs as if its condition were met</source>
        <translation>Der Schritt wird ausgeführt, als wäre seine Bedingung erfüllt</translation>
    </message>
    <message>
        <source>Quorate checks whether the step was completed, and repeats it only if it was not</source>
        <translation>Quorate prüft, ob der Schritt abgeschlossen wurde, und wiederholt ihn nur, falls nicht</translation>
    </message>
    <message>
        <source>Retry on %1</source>
        <translation>Auf %1 wiederholen</translation>
    </message>
    <message>
        <source>Retry step</source>
        <translation>Schritt wiederholen</translation>
    </message>
    <message>
        <source>The action runs again from the start</source>
        <translation>Die Aktion wird von Anfang an wiederholt</translation>
    </message>
    <message>
        <source>Choose this only if you have completed the installation manually. The run continues with the next step, which may reboot the node. The running version is still verified, and your name is recorded</source>
        <translation>Wählen Sie dies nur, wenn Sie die Installation manuell abgeschlossen haben. Der Lauf wird mit dem nächsten Schritt fortgesetzt, der den Knoten neu starten kann. Die laufende Version wird weiterhin verifiziert, und Ihr Name wird protokolliert</translation>
    </message>
    <message>
        <source>The run continues as if the node had confirmed the step. Your name is recorded</source>
        <translation>Der Lauf wird fortgesetzt, als hätte der Knoten den Schritt bestätigt. Ihr Name wird protokolliert</translation>
    </message>
    <message>
        <source>Run step again</source>
        <translation>Schritt erneut ausführen</translation>
    </message>
    <message>
        <source>The action runs again from the start, after a new quorum check</source>
        <translation>Die Aktion wird nach einer neuen Quorumprüfung von Anfang an wiederholt</translation>
    </message>
    <message>
        <source>The checks run again</source>
        <translation>Die Prüfungen laufen erneut</translation>
    </message>
    <message>
        <source>Accept warnings</source>
        <translation>Warnungen akzeptieren</translation>
    </message>
    <message>
        <source>The run continues despite the warnings. Your name is recorded</source>
        <translation>Der Lauf wird trotz der Warnungen fortgesetzt. Ihr Name wird protokolliert</translation>
    </message>
    <message>
        <source>Keep waiting</source>
        <translation>Weiter warten</translation>
    </message>
    <message>
        <source>The timeout restarts. No command is sent</source>
        <translation>Das Zeitlimit beginnt von vorn. Es wird kein Befehl gesendet</translation>
    </message>
    <message>
        <source>Stop waiting</source>
        <translation>Nicht länger warten</translation>
    </message>
    <message>
        <source>Quorate checks again whether the step was completed</source>
        <translation>Quorate prüft erneut, ob der Schritt abgeschlossen wurde</translation>
    </message>
    <message>
        <source>Quorate checks the version again. The installation is not repeated</source>
        <translation>Quorate prüft die Version erneut. Die Installation wird nicht wiederholt</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>The run continues with the next step</source>
        <translation>Der Lauf wird mit dem nächsten Schritt fortgesetzt</translation>
    </message>
    <message>
        <source>Continue without this step</source>
        <translation>Ohne diesen Schritt fortfahren</translation>
    </message>
    <message>
        <source>The remaining steps will run. You must complete this one manually</source>
        <translation>Die übrigen Schritte werden ausgeführt. Diesen Schritt müssen Sie manuell abschließen</translation>
    </message>
    <message>
        <source>End run now</source>
        <translation>Lauf sofort beenden</translation>
    </message>
    <message>
        <source>The run ends immediately. %1 is left as it is</source>
        <translation>Der Lauf endet sofort. %1 bleibt im aktuellen Zustand</translation>
    </message>
    <message>
        <source>The run ends immediately. The cluster is left as it is</source>
        <translation>Der Lauf endet sofort. Der Cluster bleibt im aktuellen Zustand</translation>
    </message>
    <message>
        <source>Mark as not done</source>
        <translation>Als nicht erledigt markieren</translation>
    </message>
    <message>
        <source>The run pauses</source>
        <translation>Der Lauf wird angehalten</translation>
    </message>
    <message>
        <source>Pause before %1</source>
        <translation>Vor %1 anhalten</translation>
    </message>
    <message>
        <source>Pause before the next step</source>
        <translation>Vor dem nächsten Schritt anhalten</translation>
    </message>
    <message>
        <source>The run pauses once %1 is back in service</source>
        <translation>Der Lauf wird angehalten, sobald %1 wieder in Betrieb ist</translation>
    </message>
    <message>
        <source>The run pauses once the current step has finished</source>
        <translation>Der Lauf wird angehalten, sobald der aktuelle Schritt abgeschlossen ist</translation>
    </message>
    <message>
        <source>Keep running</source>
        <translation>Weiterlaufen lassen</translation>
    </message>
    <message>
        <source>The run continues without pausing</source>
        <translation>Der Lauf wird ohne Pause fortgesetzt</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Nicht gestartet</translation>
    </message>
    <message>
        <source>Resuming</source>
        <translation>Wird fortgesetzt</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>Läuft</translation>
    </message>
    <message>
        <source>Pausing</source>
        <translation>Wird angehalten</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Cancelling</source>
        <translation>Wird abgebrochen</translation>
    </message>
    <message>
        <source>Succeeded</source>
        <translation>Erfolgreich</translation>
    </message>
    <message>
        <source>Cancelled</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Geplant</translation>
    </message>
    <message>
        <source>Up next</source>
        <translation>Als Nächstes</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Übersprungen</translation>
    </message>
    <message>
        <source>a version</source>
        <translation>eine Version</translation>
    </message>
    <message>
        <source>%1 last responded %2 ago</source>
        <translation>letzte Antwort von %1 vor %2</translation>
    </message>
    <message>
        <source>Acquiring the maintenance lease</source>
        <translation>Wartungssperre wird angefordert</translation>
    </message>
    <message>
        <source>Checking every node after the interruption</source>
        <translation>Alle Knoten werden nach der Unterbrechung geprüft</translation>
    </message>
    <message>
        <source>Refreshing the cluster status</source>
        <translation>Clusterstatus wird aktualisiert</translation>
    </message>
    <message>
        <source>Waiting for %1 to accept the request</source>
        <translation>Warten, bis %1 die Anfrage annimmt</translation>
    </message>
    <message>
        <source>Waiting for %1 to finish</source>
        <translation>Warten, bis %1 fertig ist</translation>
    </message>
    <message>
        <source>Checking whether the action was completed</source>
        <translation>Es wird geprüft, ob die Aktion abgeschlossen wurde</translation>
    </message>
    <message>
        <source>Retrying in %1</source>
        <translation>Nächster Versuch in %1</translation>
    </message>
    <message>
        <source>Waiting for: %1</source>
        <translation>Warten auf: %1</translation>
    </message>
    <message>
        <source>Waiting for an operator to mark the step as done</source>
        <translation>Warten, bis der Schritt als erledigt markiert wird</translation>
    </message>
    <message>
        <source>Waiting for an operator to enter the value</source>
        <translation>Warten auf die Eingabe des Werts</translation>
    </message>
    <message>
        <source>Waiting for the maintenance window to open</source>
        <translation>Warten auf den Beginn des Wartungsfensters</translation>
    </message>
    <message>
        <source>%1 (longer than the usual %2)</source>
        <translation>%1 (dauert länger als üblich: %2)</translation>
    </message>
    <message>
        <source>The cluster was left on mixed versions (%1)</source>
        <translation>Der Cluster ist auf gemischten Versionen geblieben (%1)</translation>
    </message>
    <message>
        <source>Pending cleanup: %1</source>
        <translation>Offene Aufräumaufgabe: %1</translation>
    </message>
    <message>
        <source>The installation on %1 may be incomplete</source>
        <translation>Die Installation auf %1 ist möglicherweise unvollständig</translation>
    </message>
    <message>
        <source>%1 was not confirmed to be back in service</source>
        <translation>Es ist nicht bestätigt, dass %1 wieder in Betrieb ist</translation>
    </message>
    <message>
        <source>The run was ended after a failure</source>
        <translation>Der Lauf wurde nach einem Fehler beendet</translation>
    </message>
    <message>
        <source>The run is incomplete: %1</source>
        <translation>Der Lauf ist unvollständig: %1</translation>
    </message>
    <message>
        <source>Step %1 of %2: &quot;%3&quot; on %4</source>
        <translation>Schritt %1 von %2: „%3“ auf %4</translation>
    </message>
    <message>
        <source>Resuming: Quorate is checking every node before it continues</source>
        <translation>Wird fortgesetzt: Quorate prüft zuerst alle Knoten</translation>
    </message>
    <message>
        <source>The run is starting</source>
        <translation>Der Lauf wird gestartet</translation>
    </message>
    <message>
        <source>The run will pause before %1</source>
        <translation>Der Lauf wird vor %1 angehalten</translation>
    </message>
    <message>
        <source>The run will pause before the next step</source>
        <translation>Der Lauf wird vor dem nächsten Schritt angehalten</translation>
    </message>
    <message>
        <source>Finished. The nodes do not report a version, so Quorate has not verified that they are running %1</source>
        <translation>Abgeschlossen. Die Knoten melden keine Version. Quorate hat daher nicht verifiziert, dass sie mit %1 laufen</translation>
    </message>
    <message numerus="yes">
        <source>Finished: %n nodes on %1</source>
        <comment>Finished: %n node on %1</comment>
        <translation>
            <numerusform>Abgeschlossen: %n Knoten auf %1</numerusform>
            <numerusform>Abgeschlossen: %n Knoten auf %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>Abgeschlossen</translation>
    </message>
    <message>
        <source>%1 is not responding. %2</source>
        <translation>%1 antwortet nicht. %2</translation>
    </message>
    <message>
        <source>%1 is not ready. If you have not started this step yet, wait until it is.</source>
        <translation>%1 ist nicht bereit. Wenn Sie diesen Schritt noch nicht begonnen haben, warten Sie, bis der Knoten bereit ist.</translation>
    </message>
    <message>
        <source>%1 has the leading role now. If you have not started this step yet, move the role to another node first.</source>
        <translation>%1 hat jetzt die führende Rolle. Wenn Sie diesen Schritt noch nicht begonnen haben, übertragen Sie die Rolle zuerst auf einen anderen Knoten.</translation>
    </message>
    <message>
        <source>Downgrade to %1</source>
        <translation>Downgrade auf %1</translation>
    </message>
    <message>
        <source>Upgrade to %1</source>
        <translation>Upgrade auf %1</translation>
    </message>
    <message>
        <source>This prevents the run from being cancelled cleanly. Fix the problem and continue, or end the run now and leave the node as it is.</source>
        <translation>Deshalb kann der Lauf nicht geordnet abgebrochen werden. Beheben Sie das Problem und fahren Sie fort, oder beenden Sie den Lauf sofort und belassen Sie den Knoten im aktuellen Zustand.</translation>
    </message>
    <message>
        <source>The entry was not found in the keychain</source>
        <translation>Der Eintrag wurde im Schlüsselbund nicht gefunden</translation>
    </message>
    <message>
        <source>No keychain is available: %1</source>
        <translation>Es ist kein Schlüsselbund verfügbar: %1</translation>
    </message>
    <message>
        <source>Quorate will prompt for passwords each time</source>
        <translation>Quorate fragt Passwörter jedes Mal ab</translation>
    </message>
    <message>
        <source>The keychain is locked: %1</source>
        <translation>Der Schlüsselbund ist gesperrt: %1</translation>
    </message>
    <message>
        <source>Unlock the keychain, or enter the password</source>
        <translation>Entsperren Sie den Schlüsselbund oder geben Sie das Passwort ein</translation>
    </message>
    <message>
        <source>The keychain reported an error: %1</source>
        <translation>Der Schlüsselbund hat einen Fehler gemeldet: %1</translation>
    </message>
    <message>
        <source>Until this is fixed, Quorate will prompt for passwords each time</source>
        <translation>Bis das behoben ist, fragt Quorate Passwörter jedes Mal ab</translation>
    </message>
    <message>
        <source>The keychain did not respond within %1</source>
        <translation>Der Schlüsselbund hat nicht innerhalb von %1 geantwortet</translation>
    </message>
    <message>
        <source>Unlock the keychain and try again. Quorate made no changes</source>
        <translation>Entsperren Sie den Schlüsselbund und versuchen Sie es erneut. Quorate hat nichts geändert</translation>
    </message>
    <message>
        <source>The entry was not found</source>
        <translation>Der Eintrag wurde nicht gefunden</translation>
    </message>
    <message>
        <source>no program is specified</source>
        <translation>es ist kein Programm angegeben</translation>
    </message>
    <message>
        <source>it timed out after %1</source>
        <translation>das Zeitlimit von %1 wurde überschritten</translation>
    </message>
    <message>
        <source>it exited with code %1</source>
        <translation>er wurde mit Code %1 beendet</translation>
    </message>
    <message>
        <source>it crashed</source>
        <translation>er ist abgestürzt</translation>
    </message>
    <message>
        <source>The alert command %1 failed: %2</source>
        <translation>Der Benachrichtigungsbefehl %1 ist fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>Test the command in a terminal, then correct it in the alert settings</source>
        <translation>Testen Sie den Befehl in einem Terminal und korrigieren Sie ihn dann in den Benachrichtigungseinstellungen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid HTTPS address</source>
        <translation>„%1“ ist keine gültige HTTPS-Adresse</translation>
    </message>
    <message>
        <source>Use the form https://host/path, without a user name or password</source>
        <translation>Verwenden Sie die Form https://host/pfad, ohne Benutzername und Passwort</translation>
    </message>
    <message>
        <source>PagerDuty requires a 32-character integration key</source>
        <translation>PagerDuty erfordert einen Integrationsschlüssel mit 32 Zeichen</translation>
    </message>
    <message>
        <source>Copy it from the service&apos;s Events API v2 integration</source>
        <translation>Kopieren Sie ihn aus der Events-API-v2-Integration des Dienstes</translation>
    </message>
    <message>
        <source>The command does not specify a program</source>
        <translation>Der Befehl enthält kein Programm</translation>
    </message>
    <message>
        <source>Enter a program and its arguments</source>
        <translation>Geben Sie ein Programm und seine Argumente ein</translation>
    </message>
    <message>
        <source>Quorate test alert</source>
        <translation>Testbenachrichtigung von Quorate</translation>
    </message>
    <message>
        <source>This is only a test. No action is needed.</source>
        <translation>Dies ist nur ein Test. Sie müssen nichts tun.</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Zertifikate</translation>
    </message>
    <message>
        <source>An alert could not be sent</source>
        <translation>Eine Benachrichtigung konnte nicht gesendet werden</translation>
    </message>
    <message>
        <source>Alert settings…</source>
        <translation>Benachrichtigungen…</translation>
    </message>
    <message>
        <source>Its certificate was not issued by a trusted CA</source>
        <translation>Sein Zertifikat wurde nicht von einer vertrauenswürdigen CA ausgestellt</translation>
    </message>
    <message>
        <source>Add the CA on the Certificates tab</source>
        <translation>Fügen Sie die CA auf der Registerkarte „Zertifikate“ hinzu</translation>
    </message>
    <message>
        <source>The webhook at %1 failed: %2</source>
        <translation>Der Webhook bei %1 ist fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>System definition not accepted</source>
        <translation>Systemdefinition nicht akzeptiert</translation>
    </message>
    <message>
        <source>SSH sign-in failed</source>
        <translation>SSH-Anmeldung fehlgeschlagen</translation>
    </message>
    <message>
        <source>Host key not trusted</source>
        <translation>Hostschlüssel nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Run interrupted: %1</source>
        <translation>Lauf unterbrochen: %1</translation>
    </message>
    <message>
        <source>Run needs attention: %1</source>
        <translation>Lauf wartet auf Sie: %1</translation>
    </message>
    <message>
        <source>Open run</source>
        <translation>Lauf öffnen</translation>
    </message>
    <message>
        <source>Run %1 cannot be read</source>
        <translation>Lauf %1 ist nicht lesbar</translation>
    </message>
    <message>
        <source>No other run can start on this cluster until you abandon this one</source>
        <translation>Auf diesem Cluster kann kein anderer Lauf starten, bis Sie diesen aufgeben</translation>
    </message>
    <message>
        <source>Show run</source>
        <translation>Lauf anzeigen</translation>
    </message>
    <message>
        <source>Availability rule broken</source>
        <translation>Verfügbarkeitsregel verletzt</translation>
    </message>
    <message>
        <source>Show nodes</source>
        <translation>Knoten anzeigen</translation>
    </message>
    <message>
        <source>Reconnect…</source>
        <translation>Neu verbinden…</translation>
    </message>
    <message>
        <source>Sign-in required</source>
        <translation>Anmeldung erforderlich</translation>
    </message>
    <message>
        <source>Sign in…</source>
        <translation>Anmelden…</translation>
    </message>
    <message>
        <source>Certificate not trusted</source>
        <translation>Zertifikat nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Review certificate…</source>
        <translation>Zertifikat ansehen…</translation>
    </message>
    <message>
        <source>No node can be reached</source>
        <translation>Kein Knoten ist erreichbar</translation>
    </message>
    <message>
        <source>The cluster may be down, or this computer may have lost its connection to it</source>
        <translation>Möglicherweise ist der Cluster ausgefallen, oder dieser Computer hat die Verbindung zu ihm verloren</translation>
    </message>
    <message>
        <source>Action interrupted: %1</source>
        <translation>Aktion unterbrochen: %1</translation>
    </message>
    <message>
        <source>Start the action again to continue. Completed work will not be repeated</source>
        <translation>Starten Sie die Aktion erneut, um fortzufahren. Bereits Erledigtes wird nicht wiederholt</translation>
    </message>
    <message>
        <source>Pending cleanup</source>
        <translation>Offene Aufräumaufgaben</translation>
    </message>
    <message>
        <source>A run ended without returning it to service</source>
        <translation>Ein Lauf wurde beendet, ohne ihn wieder in Betrieb zu nehmen</translation>
    </message>
    <message>
        <source>Return to service…</source>
        <translation>Wieder in Betrieb nehmen…</translation>
    </message>
    <message>
        <source>Upgrade incomplete</source>
        <translation>Upgrade unvollständig</translation>
    </message>
    <message>
        <source>%1, served by %2.</source>
        <translation>%1, ausgeliefert von %2.</translation>
    </message>
    <message>
        <source>Show certificates</source>
        <translation>Zertifikate anzeigen</translation>
    </message>
    <message>
        <source>Certificate expired</source>
        <translation>Zertifikat abgelaufen</translation>
    </message>
    <message>
        <source>Certificate expires today</source>
        <translation>Zertifikat läuft heute ab</translation>
    </message>
    <message>
        <source>Certificate expires tomorrow</source>
        <translation>Zertifikat läuft morgen ab</translation>
    </message>
    <message numerus="yes">
        <source>Certificate expires in %n days</source>
        <comment>Certificate expires in %n day</comment>
        <translation>
            <numerusform>Zertifikat läuft in %n Tag ab</numerusform>
            <numerusform>Zertifikat läuft in %n Tagen ab</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, the CA of %2.</source>
        <translation>%1, die CA von %2.</translation>
    </message>
    <message>
        <source>Licence pool full</source>
        <translation>Lizenzpool ausgeschöpft</translation>
    </message>
    <message>
        <source>Licence pool nearly full</source>
        <translation>Lizenzpool fast ausgeschöpft</translation>
    </message>
    <message numerus="yes">
        <source>%1 has %n licences.</source>
        <comment>%1 has %n licence.</comment>
        <translation>
            <numerusform>%1 hat %n Lizenz.</numerusform>
            <numerusform>%1 hat %n Lizenzen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Show metering</source>
        <translation>Nutzung anzeigen</translation>
    </message>
    <message>
        <source>its peers</source>
        <translation>den anderen Knoten</translation>
    </message>
    <message>
        <source>this computer</source>
        <translation>diesem Computer</translation>
    </message>
    <message>
        <source>%1 has been down for %2</source>
        <translation>%1 ist seit %2 ausgefallen</translation>
    </message>
    <message>
        <source>%1 was down for %2</source>
        <translation>%1 war %2 lang ausgefallen</translation>
    </message>
    <message>
        <source>%1 has been isolated for %2</source>
        <translation>%1 ist seit %2 isoliert</translation>
    </message>
    <message>
        <source>%1 was isolated for %2</source>
        <translation>%1 war %2 lang isoliert</translation>
    </message>
    <message>
        <source>%1 has been unreachable for %2</source>
        <translation>%1 ist seit %2 nicht erreichbar</translation>
    </message>
    <message>
        <source>%1 was unreachable for %2</source>
        <translation>%1 war %2 lang nicht erreichbar</translation>
    </message>
    <message>
        <source>%1 has been restarting for %2</source>
        <translation>%1 startet seit %2 neu</translation>
    </message>
    <message>
        <source>%1 was restarting for %2</source>
        <translation>Der Neustart von %1 dauerte %2</translation>
    </message>
    <message>
        <source>%1 has been in the state &quot;%3&quot; for %2</source>
        <translation>%1 ist seit %2 im Zustand „%3“</translation>
    </message>
    <message>
        <source>%1 was in the state &quot;%3&quot; for %2</source>
        <translation>%1 war %2 lang im Zustand „%3“</translation>
    </message>
    <message>
        <source>Isolated</source>
        <translation>Isoliert</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Nicht erreichbar</translation>
    </message>
    <message>
        <source>The cluster has been without quorum for %1</source>
        <translation>Der Cluster ist seit %1 ohne Quorum</translation>
    </message>
    <message>
        <source>The cluster was without quorum for %1</source>
        <translation>Der Cluster war %1 lang ohne Quorum</translation>
    </message>
    <message>
        <source>An availability rule has been broken for %1</source>
        <translation>Eine Verfügbarkeitsregel ist seit %1 verletzt</translation>
    </message>
    <message>
        <source>An availability rule was broken for %1</source>
        <translation>Eine Verfügbarkeitsregel war %1 lang verletzt</translation>
    </message>
    <message>
        <source>All nodes have been unreachable for %1</source>
        <translation>Seit %1 ist kein Knoten erreichbar</translation>
    </message>
    <message>
        <source>All nodes were unreachable for %1</source>
        <translation>Kein Knoten war erreichbar (%1 lang)</translation>
    </message>
    <message>
        <source>%1 (planned: %2)</source>
        <translation>%1 (geplant: %2)</translation>
    </message>
    <message>
        <source>%1 (reported by %2)</source>
        <translation>%1 (gemeldet von %2)</translation>
    </message>
    <message>
        <source>endpoints of %1</source>
        <translation>Endpunkte von %1</translation>
    </message>
    <message>
        <source>No TLS endpoints are known</source>
        <translation>Es sind keine TLS-Endpunkte bekannt</translation>
    </message>
    <message>
        <source>The check for a second certificate (EC or RSA) failed: %1</source>
        <translation>Die Prüfung auf ein zweites Zertifikat (EC oder RSA) ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Timed out while listing the endpoints of the cluster</source>
        <translation>Beim Auflisten der Endpunkte des Clusters wurde das Zeitlimit überschritten</translation>
    </message>
    <message>
        <source>This port is often blocked by a firewall. Run the check from a computer that can reach it</source>
        <translation>Dieser Port ist häufig durch eine Firewall gesperrt. Prüfen Sie von einem Computer aus, der ihn erreicht</translation>
    </message>
    <message>
        <source>Choose a folder that you own</source>
        <translation>Wählen Sie einen Ordner, dessen Besitzer Sie sind</translation>
    </message>
    <message>
        <source>Sign in at https://%1/adminconsole and open Cluster Management &gt; Settings</source>
        <translation>Melden Sie sich unter https://%1/adminconsole an und öffnen Sie Cluster Management &gt; Settings</translation>
    </message>
    <message>
        <source>Import certificate.pem under Certificate and key.pem under Private Key, then click Apply. This takes a few minutes</source>
        <translation>Importieren Sie certificate.pem unter Certificate und key.pem unter Private Key und klicken Sie auf Apply. Das dauert einige Minuten</translation>
    </message>
    <message>
        <source>Open Admin Settings &gt; Interfaces and select the interface &quot;web&quot;</source>
        <translation>Öffnen Sie Admin Settings &gt; Interfaces und wählen Sie die Schnittstelle „web“</translation>
    </message>
    <message>
        <source>Upload key-and-certificate.pem as its certificate, in PEM format</source>
        <translation>Laden Sie key-and-certificate.pem im PEM-Format als Zertifikat hoch</translation>
    </message>
    <message>
        <source>Restart the web service if prompted</source>
        <translation>Starten Sie den Webdienst neu, wenn Sie dazu aufgefordert werden</translation>
    </message>
    <message>
        <source>Copy certificate.pem and key.pem to the server&apos;s certificate location. If the server expects a single file, use key-and-certificate.pem</source>
        <translation>Kopieren Sie certificate.pem und key.pem an den Zertifikatsspeicherort des Servers. Erwartet der Server eine einzelne Datei, verwenden Sie key-and-certificate.pem</translation>
    </message>
    <message>
        <source>Reload or restart the server</source>
        <translation>Laden Sie die Serverkonfiguration neu oder starten Sie den Server neu</translation>
    </message>
    <message>
        <source>No previous certificate was found</source>
        <translation>Es wurde kein vorheriges Zertifikat gefunden</translation>
    </message>
    <message>
        <source>Replace the certificate using the original files</source>
        <translation>Ersetzen Sie das Zertifikat mithilfe der Originaldateien</translation>
    </message>
    <message>
        <source>users who connect directly to %1</source>
        <translation>Benutzer, die sich direkt mit %1 verbinden</translation>
    </message>
    <message>
        <source>Back up the current certificate and key so that you can roll back</source>
        <translation>Sichern Sie das aktuelle Zertifikat samt Schlüssel, damit Sie es wiederherstellen können</translation>
    </message>
    <message>
        <source>Get the new files from %1. Only you can open this folder</source>
        <translation>Die neuen Dateien finden Sie in %1. Nur Sie können diesen Ordner öffnen</translation>
    </message>
    <message>
        <source>When all endpoints serve the new certificate, delete the folder. The key in it is not encrypted</source>
        <translation>Löschen Sie den Ordner, sobald alle Endpunkte das neue Zertifikat ausliefern. Der Schlüssel darin ist nicht verschlüsselt</translation>
    </message>
    <message>
        <source>Cannot restrict access to the folder %1</source>
        <translation>Der Zugriff auf den Ordner %1 kann nicht eingeschränkt werden</translation>
    </message>
    <message>
        <source>The certificate %1 has expired</source>
        <translation>Das Zertifikat %1 ist abgelaufen</translation>
    </message>
    <message numerus="yes">
        <source>The certificate %1 expires within %n days</source>
        <comment>The certificate %1 expires within %n day</comment>
        <translation>
            <numerusform>Das Zertifikat %1 läuft innerhalb von %n Tag ab</numerusform>
            <numerusform>Das Zertifikat %1 läuft innerhalb von %n Tagen ab</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 certificates need renewal, and at least one has expired: %2</source>
        <translation>%1 Zertifikate müssen erneuert werden, mindestens eines ist abgelaufen: %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 certificates expire soon, the first within %n days: %2</source>
        <comment>%1 certificates expire soon, the first within %n day: %2</comment>
        <translation>
            <numerusform>%1 Zertifikate laufen bald ab, das erste innerhalb von %n Tag: %2</numerusform>
            <numerusform>%1 Zertifikate laufen bald ab, das erste innerhalb von %n Tagen: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>No root certificate was found</source>
        <translation>Es wurde kein Root-Zertifikat gefunden</translation>
    </message>
    <message>
        <source>Add the self-signed certificate at the top of the chain</source>
        <translation>Fügen Sie das selbstsignierte Zertifikat an der Spitze der Kette hinzu</translation>
    </message>
    <message>
        <source>The previous certificate has already been restored. Another rollback would reinstall the withdrawn certificate (%1)</source>
        <translation>Das vorherige Zertifikat wurde bereits wiederhergestellt. Erneutes Zurücksetzen würde das zurückgezogene Zertifikat (%1) wieder installieren</translation>
    </message>
    <message>
        <source>No changes were made. To use that certificate again, install it from its files</source>
        <translation>Es wurde nichts geändert. Um dieses Zertifikat wieder zu verwenden, installieren Sie es aus seinen Dateien</translation>
    </message>
    <message>
        <source>The previous certificate has expired. Clients will reject it</source>
        <translation>Das vorherige Zertifikat ist abgelaufen. Clients werden es ablehnen</translation>
    </message>
    <message>
        <source>This cluster has been removed from Quorate</source>
        <translation>Dieser Cluster wurde aus Quorate entfernt</translation>
    </message>
    <message>
        <source>Connect to it again</source>
        <translation>Verbinden Sie ihn erneut</translation>
    </message>
    <message>
        <source>This cluster has no certificate that can be replaced</source>
        <translation>Dieser Cluster hat kein Zertifikat, das ersetzt werden kann</translation>
    </message>
    <message>
        <source>This cluster has several certificates</source>
        <translation>Dieser Cluster hat mehrere Zertifikate</translation>
    </message>
    <message>
        <source>This cluster has no certificate named &quot;%1&quot;</source>
        <translation>Dieser Cluster hat kein Zertifikat namens „%1“</translation>
    </message>
    <message>
        <source>Create a certificate on the cluster first</source>
        <translation>Erstellen Sie zuerst ein Zertifikat auf dem Cluster</translation>
    </message>
    <message>
        <source>This cluster is in read-only mode</source>
        <translation>Dieser Cluster ist schreibgeschützt</translation>
    </message>
    <message>
        <source>Turn off read-only mode first</source>
        <translation>Heben Sie zuerst den Schreibschutz auf</translation>
    </message>
    <message>
        <source>A run is in progress on this cluster</source>
        <translation>Auf diesem Cluster ist ein Lauf aktiv</translation>
    </message>
    <message>
        <source>Wait for it to finish, or cancel it</source>
        <translation>Warten Sie, bis er beendet ist, oder brechen Sie ihn ab</translation>
    </message>
    <message>
        <source>No changes were made</source>
        <translation>Es wurde nichts geändert</translation>
    </message>
    <message>
        <source>Cluster certificate replacement started: %1</source>
        <translation>Ersetzen des Clusterzertifikats gestartet: %1</translation>
    </message>
    <message>
        <source>Replacement of the certificate %2 started: %1</source>
        <translation>Ersetzen des Zertifikats %2 gestartet: %1</translation>
    </message>
    <message>
        <source>The current certificate and key cannot be backed up for rollback: %1</source>
        <translation>Das aktuelle Zertifikat und sein Schlüssel können nicht für das Zurücksetzen gesichert werden: %1</translation>
    </message>
    <message>
        <source>No changes were made. Make the keychain available, or specify a backup folder</source>
        <translation>Es wurde nichts geändert. Stellen Sie den Schlüsselbund bereit oder geben Sie einen Sicherungsordner an</translation>
    </message>
    <message>
        <source>The previous certificate has changed since you confirmed the rollback</source>
        <translation>Das vorherige Zertifikat hat sich seit Ihrer Bestätigung geändert</translation>
    </message>
    <message>
        <source>Review the current state, then start the rollback again</source>
        <translation>Prüfen Sie den aktuellen Zustand und starten Sie das Zurücksetzen erneut</translation>
    </message>
    <message>
        <source>Cluster certificate rollback started: %1</source>
        <translation>Zurücksetzen des Clusterzertifikats gestartet: %1</translation>
    </message>
    <message>
        <source>Rollback of the certificate %2 started: %1</source>
        <translation>Zurücksetzen des Zertifikats %2 gestartet: %1</translation>
    </message>
    <message>
        <source>%1 serves a certificate for %2. Install a certificate that covers %1, or enter the name that the other servers use to reach it</source>
        <translation>%1 liefert ein Zertifikat für %2 aus. Installieren Sie ein Zertifikat, das %1 abdeckt, oder geben Sie den Namen ein, unter dem die anderen Server ihn erreichen</translation>
    </message>
    <message>
        <source>On %1, copy %2 to the folder MSSData/certificates. In Administrative WebStation, open Security Setup &gt; Certificates and the list of trusted certificates. Click Import, enter the file name and a friendly name, and submit</source>
        <translation>Kopieren Sie %2 auf %1 in den Ordner MSSData/certificates. Öffnen Sie in Administrative WebStation Security Setup &gt; Certificates und die Liste der vertrauenswürdigen Zertifikate. Klicken Sie auf Import, geben Sie den Dateinamen und einen Anzeigenamen ein und bestätigen Sie</translation>
    </message>
    <message>
        <source>%1 already exists and would be overwritten by the key</source>
        <translation>%1 existiert bereits und würde mit dem Schlüssel überschrieben</translation>
    </message>
    <message>
        <source>Choose a different file name</source>
        <translation>Wählen Sie einen anderen Dateinamen</translation>
    </message>
    <message>
        <source>%1 already exists</source>
        <translation>%1 existiert bereits</translation>
    </message>
    <message>
        <source>Specify the output file explicitly to overwrite an older signing request</source>
        <translation>Geben Sie die Ausgabedatei ausdrücklich an, um eine ältere Zertifikatsanforderung zu überschreiben</translation>
    </message>
    <message>
        <source>%1 already exists and is not a signing request</source>
        <translation>%1 existiert bereits und ist keine Zertifikatsanforderung</translation>
    </message>
    <message>
        <source>A key file must be encrypted</source>
        <translation>Eine Schlüsseldatei muss verschlüsselt sein</translation>
    </message>
    <message>
        <source>Enter a passphrase, or store the key in the keychain</source>
        <translation>Geben Sie eine Passphrase ein oder speichern Sie den Schlüssel im Schlüsselbund</translation>
    </message>
    <message>
        <source>The signing request and its key cannot be saved to the same file</source>
        <translation>Zertifikatsanforderung und Schlüssel können nicht in derselben Datei gespeichert werden</translation>
    </message>
    <message>
        <source>The signing request was created on this computer on %1. Its key is in %2</source>
        <translation>Die Zertifikatsanforderung wurde am %1 auf diesem Computer erstellt. Ihr Schlüssel befindet sich in %2</translation>
    </message>
    <message>
        <source>Add that file and enter its passphrase</source>
        <translation>Fügen Sie diese Datei hinzu und geben Sie ihre Passphrase ein</translation>
    </message>
    <message>
        <source>The cluster has accepted the certificate %1. No endpoints are known, so none were checked.</source>
        <translation>Der Cluster hat das Zertifikat %1 angenommen. Es sind keine Endpunkte bekannt, daher wurde keiner geprüft.</translation>
    </message>
    <message>
        <source>No endpoint has responded yet.</source>
        <translation>Bisher hat kein Endpunkt geantwortet.</translation>
    </message>
    <message numerus="yes">
        <source>Previous certificate restored on %1 of %n endpoints: %2</source>
        <comment>Previous certificate restored on %1 of %n endpoint: %2</comment>
        <translation>
            <numerusform>Vorheriges Zertifikat auf %1 von %n Endpunkt wiederhergestellt: %2</numerusform>
            <numerusform>Vorheriges Zertifikat auf %1 von %n Endpunkten wiederhergestellt: %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>New certificate active on %1 of %n endpoints: %2</source>
        <comment>New certificate active on %1 of %n endpoint: %2</comment>
        <translation>
            <numerusform>Neues Zertifikat auf %1 von %n Endpunkt aktiv: %2</numerusform>
            <numerusform>Neues Zertifikat auf %1 von %n Endpunkten aktiv: %2</numerusform>
        </translation>
    </message>
    <message>
        <source>This computer does not trust the certificate</source>
        <translation>Dieser Computer vertraut dem Zertifikat nicht</translation>
    </message>
    <message>
        <source>No service on this cluster supports a front-end web server</source>
        <translation>Kein Dienst dieses Clusters unterstützt einen vorgeschalteten Webserver</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid web server address</source>
        <translation>„%1“ ist keine gültige Webserver-Adresse</translation>
    </message>
    <message>
        <source>Enter an address such as https://web.example.com, without a path</source>
        <translation>Geben Sie eine Adresse wie https://web.example.com ohne Pfad ein</translation>
    </message>
    <message>
        <source>%1 is not responding: %2. Set up the web server first, or users will not be able to connect.</source>
        <translation>%1 antwortet nicht: %2. Richten Sie zuerst den Webserver ein, sonst können sich Benutzer nicht verbinden.</translation>
    </message>
    <message>
        <source>%1 and the cluster serve the same certificate.</source>
        <translation>%1 und der Cluster liefern dasselbe Zertifikat aus.</translation>
    </message>
    <message>
        <source>%1 serves the certificate %2, but the cluster serves %3. Both must serve the same certificate. Replace the cluster&apos;s certificate with the web server&apos;s.</source>
        <translation>%1 liefert das Zertifikat %2 aus, der Cluster dagegen %3. Beide müssen dasselbe Zertifikat ausliefern. Ersetzen Sie das Zertifikat des Clusters durch das des Webservers.</translation>
    </message>
    <message>
        <source>The DNS name of the cluster is %1, but behind a web server it must be %2. Change it on the appliance.</source>
        <translation>Der DNS-Name des Clusters lautet %1, hinter einem Webserver muss er aber %2 lauten. Ändern Sie ihn auf der Appliance.</translation>
    </message>
    <message>
        <source>Remove the front-end web server</source>
        <translation>Vorgeschalteten Webserver entfernen</translation>
    </message>
    <message>
        <source>Set the front-end web server to %1</source>
        <translation>%1 als vorgeschalteten Webserver festlegen</translation>
    </message>
    <message>
        <source>%1 accepts no new work. If it has not been drained yet, drain it first</source>
        <translation>%1 nimmt keine neue Last an. Leeren Sie den Knoten zuerst, falls das noch nicht geschehen ist</translation>
    </message>
    <message>
        <source>%1 still accepts work. Drain it first, or its workloads will be interrupted</source>
        <translation>%1 nimmt noch Last an. Leeren Sie den Knoten zuerst, sonst werden seine Workloads unterbrochen</translation>
    </message>
    <message>
        <source>If you stop waiting or quit Quorate, there is nothing to undo</source>
        <translation>Wenn Sie das Warten abbrechen oder Quorate beenden, muss nichts rückgängig gemacht werden</translation>
    </message>
    <message>
        <source>Downloaded backups are stored in %1</source>
        <translation>Heruntergeladene Sicherungen werden in %1 gespeichert</translation>
    </message>
    <message>
        <source>Create a backup</source>
        <translation>Sicherung erstellen</translation>
    </message>
    <message>
        <source>Back up %1 nodes</source>
        <translation>%1 Knoten sichern</translation>
    </message>
    <message>
        <source>The service is not interrupted. The backup will be downloaded to %1. Quorate does not encrypt it.</source>
        <translation>Der Dienst wird nicht unterbrochen. Die Sicherung wird nach %1 heruntergeladen. Quorate verschlüsselt sie nicht.</translation>
    </message>
    <message>
        <source>No users are disconnected. The backup and its key will be downloaded to %1. Anyone with both files can read the backup.</source>
        <translation>Es werden keine Benutzer getrennt. Die Sicherung und ihr Schlüssel werden nach %1 heruntergeladen. Wer beide Dateien hat, kann die Sicherung lesen.</translation>
    </message>
    <message>
        <source>Back up %1</source>
        <translation>%1 sichern</translation>
    </message>
    <message>
        <source>Run the take-backup action on %1</source>
        <translation>Aktion take-backup auf %1 ausführen</translation>
    </message>
    <message numerus="yes">
        <source>Remove %n backups from the nodes</source>
        <comment>Remove %n backup from its node</comment>
        <translation>
            <numerusform>%n Sicherung vom Knoten entfernen</numerusform>
            <numerusform>%n Sicherungen von den Knoten entfernen</numerusform>
        </translation>
    </message>
    <message>
        <source>Removed backups can no longer be restored from the nodes. Copies on this computer are not deleted.</source>
        <translation>Entfernte Sicherungen lassen sich nicht mehr von den Knoten wiederherstellen. Kopien auf diesem Computer bleiben erhalten.</translation>
    </message>
    <message>
        <source>Backups without a complete copy on this computer will be lost.</source>
        <translation>Sicherungen ohne vollständige Kopie auf diesem Computer gehen verloren.</translation>
    </message>
    <message>
        <source>%1: sent</source>
        <translation>%1: gesendet</translation>
    </message>
    <message>
        <source>The action completed, but has since been reverted</source>
        <translation>Die Aktion wurde abgeschlossen, inzwischen aber rückgängig gemacht</translation>
    </message>
    <message>
        <source>Find out why before you repeat it</source>
        <translation>Klären Sie die Ursache, bevor Sie die Aktion wiederholen</translation>
    </message>
    <message>
        <source>An earlier attempt was interrupted</source>
        <translation>Ein früherer Versuch wurde unterbrochen</translation>
    </message>
    <message>
        <source>%1: waiting for the operator to do it manually</source>
        <translation>%1: wartet auf die manuelle Ausführung</translation>
    </message>
    <message>
        <source>%1: sent again</source>
        <translation>%1: erneut gesendet</translation>
    </message>
    <message>
        <source>&quot;%1&quot; has made no progress for %2</source>
        <translation>„%1“ macht seit %2 keinen Fortschritt</translation>
    </message>
    <message>
        <source>&quot;%1&quot; timed out after %2</source>
        <translation>„%1“ hat das Zeitlimit von %2 überschritten</translation>
    </message>
    <message>
        <source>Check the workload. The rollout may still be running</source>
        <translation>Prüfen Sie den Workload. Der Rollout läuft möglicherweise noch</translation>
    </message>
    <message>
        <source>Check %1. The action may still be running</source>
        <translation>Prüfen Sie %1. Die Aktion läuft möglicherweise noch</translation>
    </message>
    <message>
        <source>Check the cluster. The action may still be running</source>
        <translation>Prüfen Sie den Cluster. Die Aktion läuft möglicherweise noch</translation>
    </message>
    <message>
        <source>%1 never received the request</source>
        <translation>%1 hat die Anfrage nie erhalten</translation>
    </message>
    <message>
        <source>The cluster never received the request</source>
        <translation>Der Cluster hat die Anfrage nie erhalten</translation>
    </message>
    <message>
        <source>Check the network connection and try again</source>
        <translation>Prüfen Sie die Netzwerkverbindung und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>You stopped &quot;%1&quot;</source>
        <translation>Sie haben „%1“ gestoppt</translation>
    </message>
    <message>
        <source>You stopped waiting for %1</source>
        <translation>Sie warten nicht mehr auf %1</translation>
    </message>
    <message>
        <source>Nothing was sent, so there is nothing to undo. If you had already started, check the node</source>
        <translation>Es wurde nichts gesendet, daher muss nichts rückgängig gemacht werden. Prüfen Sie den Knoten, falls Sie bereits begonnen hatten</translation>
    </message>
    <message>
        <source>You stopped draining %1</source>
        <translation>Sie haben das Leeren von %1 gestoppt</translation>
    </message>
    <message>
        <source>Pods that have already moved stay where they are. %1 accepts no new work until you return it to service</source>
        <translation>Bereits verschobene Pods bleiben, wo sie sind. %1 nimmt keine neue Last an, bis Sie den Knoten wieder in Betrieb nehmen</translation>
    </message>
    <message>
        <source>Nothing was sent, so there is nothing to undo</source>
        <translation>Es wurde nichts gesendet, daher muss nichts rückgängig gemacht werden</translation>
    </message>
    <message>
        <source>An earlier request got no clear response. Check %1 before you try again</source>
        <translation>Eine frühere Anfrage blieb ohne eindeutige Antwort. Prüfen Sie %1, bevor Sie es erneut versuchen</translation>
    </message>
    <message>
        <source>An earlier request got no clear response. Check the cluster before you try again</source>
        <translation>Eine frühere Anfrage blieb ohne eindeutige Antwort. Prüfen Sie den Cluster, bevor Sie es erneut versuchen</translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 steps completed and were not rolled back. The last was &quot;%2&quot;</source>
        <comment>%n of %1 steps completed and was not rolled back: &quot;%2&quot;</comment>
        <translation>
            <numerusform>%n von %1 Schritten wurde abgeschlossen und nicht zurückgesetzt: „%2“</numerusform>
            <numerusform>%n von %1 Schritten wurden abgeschlossen und nicht zurückgesetzt. Der letzte war „%2“</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: refused, nothing was sent: %2</source>
        <translation>%1: abgelehnt, es wurde nichts gesendet: %2</translation>
    </message>
    <message>
        <source>%1: completion not confirmed, nothing was sent: %2</source>
        <translation>%1: Abschluss nicht bestätigt, es wurde nichts gesendet: %2</translation>
    </message>
    <message>
        <source>%1: stopped: %2</source>
        <translation>%1: gestoppt: %2</translation>
    </message>
    <message>
        <source>%1: failed: %2</source>
        <translation>%1: fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>Waiting for the maintenance lease: %1</source>
        <translation>Warten auf die Wartungssperre: %1</translation>
    </message>
    <message>
        <source>Checking whether an earlier, interrupted attempt completed</source>
        <translation>Es wird geprüft, ob ein früherer, unterbrochener Versuch abgeschlossen wurde</translation>
    </message>
    <message>
        <source>Refreshing the state of every node</source>
        <translation>Der Status aller Knoten wird abgefragt</translation>
    </message>
    <message>
        <source>Watching %1</source>
        <translation>%1 wird überwacht</translation>
    </message>
    <message>
        <source>Sending to %1</source>
        <translation>Anfrage wird an %1 gesendet</translation>
    </message>
    <message>
        <source>Sending to the cluster</source>
        <translation>Anfrage wird an den Cluster gesendet</translation>
    </message>
    <message>
        <source>No response: %1</source>
        <translation>Keine Antwort: %1</translation>
    </message>
    <message>
        <source>%1 accepted the request and has stopped responding</source>
        <translation>%1 hat die Anfrage angenommen und antwortet nicht mehr</translation>
    </message>
    <message>
        <source>Waiting for %1 to respond again</source>
        <translation>Warten, bis %1 wieder antwortet</translation>
    </message>
    <message>
        <source>Waiting for the cluster to respond again</source>
        <translation>Warten, bis der Cluster wieder antwortet</translation>
    </message>
    <message>
        <source>Already completed, so the request was not sent again</source>
        <translation>Bereits abgeschlossen, daher wurde die Anfrage nicht erneut gesendet</translation>
    </message>
    <message>
        <source>%1: done</source>
        <translation>%1: erledigt</translation>
    </message>
    <message>
        <source>Stopping after this step</source>
        <translation>Wird nach diesem Schritt gestoppt</translation>
    </message>
    <message>
        <source>Ask the cluster administrator for these permissions</source>
        <translation>Fordern Sie diese Berechtigungen beim Administrator des Clusters an</translation>
    </message>
    <message>
        <source>Quorate cannot perform &quot;%1&quot; on this cluster</source>
        <translation>Quorate kann „%1“ auf diesem Cluster nicht ausführen</translation>
    </message>
    <message>
        <source>Do it directly on the node</source>
        <translation>Führen Sie die Aktion direkt auf dem Knoten aus</translation>
    </message>
    <message>
        <source>This command will run on %1:</source>
        <translation>Dieser Befehl wird auf %1 ausgeführt:</translation>
    </message>
    <message>
        <source>An attempt at %1 was interrupted. Quorate will first check whether it completed.</source>
        <translation>Ein Versuch vom %1 wurde unterbrochen. Quorate prüft zuerst, ob er abgeschlossen wurde.</translation>
    </message>
    <message>
        <source>The same request was already sent at %1.</source>
        <translation>Dieselbe Anfrage wurde bereits am %1 gesendet.</translation>
    </message>
    <message>
        <source>Wait for the run to finish, or cancel it</source>
        <translation>Warten Sie das Ende des Laufs ab oder brechen Sie ihn ab</translation>
    </message>
    <message>
        <source>Cancel the run. This returns %1 to service and restores quorum</source>
        <translation>Brechen Sie den Lauf ab. Dadurch wird %1 wieder in Betrieb genommen und das Quorum wiederhergestellt</translation>
    </message>
    <message>
        <source>Cancel the run. This returns %1 to service</source>
        <translation>Brechen Sie den Lauf ab. Dadurch wird %1 wieder in Betrieb genommen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is available only as part of a procedure</source>
        <translation>„%1“ ist nur als Teil eines Verfahrens verfügbar</translation>
    </message>
    <message>
        <source>Create a plan and run it</source>
        <translation>Erstellen Sie einen Plan und führen Sie ihn aus</translation>
    </message>
    <message>
        <source>This cluster has no node &quot;%1&quot;</source>
        <translation>Dieser Cluster hat keinen Knoten „%1“</translation>
    </message>
    <message>
        <source>Check the name in the list of nodes</source>
        <translation>Prüfen Sie den Namen in der Knotenliste</translation>
    </message>
    <message>
        <source>A run on this cluster has not finished</source>
        <translation>Ein Lauf auf diesem Cluster ist noch nicht beendet</translation>
    </message>
    <message>
        <source>Another node is being taken out of service</source>
        <translation>Ein anderer Knoten wird gerade außer Betrieb genommen</translation>
    </message>
    <message>
        <source>Wait until it has returned to service</source>
        <translation>Warten Sie, bis er wieder in Betrieb ist</translation>
    </message>
    <message>
        <source>Another change to this cluster is in progress</source>
        <translation>Auf diesem Cluster läuft bereits eine andere Änderung</translation>
    </message>
    <message>
        <source>Wait for it to finish</source>
        <translation>Warten Sie, bis sie abgeschlossen ist</translation>
    </message>
    <message>
        <source>%1: done (confirmed after an interruption)</source>
        <translation>%1: erledigt (nach einer Unterbrechung bestätigt)</translation>
    </message>
    <message>
        <source>Fix this and try again. Completed steps will be skipped</source>
        <translation>Beheben Sie das Problem und versuchen Sie es erneut. Abgeschlossene Schritte werden übersprungen</translation>
    </message>
    <message>
        <source>Remove %1 from the cluster</source>
        <translation>%1 aus dem Cluster entfernen</translation>
    </message>
    <message>
        <source>Add %1 to the cluster</source>
        <translation>%1 zum Cluster hinzufügen</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Zeitpunkt</translation>
    </message>
    <message>
        <source>Voters ready</source>
        <translation>Bereite Stimmen</translation>
    </message>
    <message>
        <source>Needed for quorum</source>
        <translation>Für das Quorum nötig</translation>
    </message>
    <message>
        <source>Failures tolerated</source>
        <translation>Tolerierte Ausfälle</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>it is missing %1</source>
        <translation>Der Knoten benötigt noch %1</translation>
    </message>
    <message>
        <source>it has %1, which the members do not have</source>
        <translation>Der Knoten hat im Gegensatz zu den Mitgliedern %1</translation>
    </message>
    <message>
        <source>it is missing %1, and it has %2, which the members do not have</source>
        <translation>Der Knoten benötigt noch %1 und hat im Gegensatz zu den Mitgliedern %2</translation>
    </message>
    <message>
        <source>it runs version %1 instead of %2</source>
        <translation>Auf dem Knoten läuft Version %1 statt %2</translation>
    </message>
    <message>
        <source>its products differ from those of the members, and Quorate cannot list them (%1)</source>
        <translation>Seine Produkte weichen von denen der Mitglieder ab, und Quorate kann sie nicht auflisten (%1)</translation>
    </message>
    <message>
        <source>%1 is not available to join</source>
        <translation>%1 steht nicht zum Beitritt zur Verfügung</translation>
    </message>
    <message>
        <source>%1 is the leader. The remaining members will elect a new one</source>
        <translation>%1 ist der Leader. Die verbleibenden Mitglieder wählen einen neuen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>Replace %1 with %2</source>
        <translation>%1 durch %2 ersetzen</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>Install on %1 (%2)</source>
        <translation>Auf %1 installieren (%2)</translation>
    </message>
    <message>
        <source>Redeploy %1 on %2</source>
        <translation>%1 auf %2 neu ausrollen</translation>
    </message>
    <message>
        <source>Redeploy %1</source>
        <translation>%1 neu ausrollen</translation>
    </message>
    <message>
        <source>redeploy → %1</source>
        <translation>redeploy → %1</translation>
    </message>
    <message>
        <source>Wait for the new instances of %1</source>
        <translation>Auf die neuen Instanzen von %1 warten</translation>
    </message>
    <message>
        <source>Then watch the new instances until all are available</source>
        <translation>Danach die neuen Instanzen überwachen, bis alle verfügbar sind</translation>
    </message>
    <message>
        <source>%1 will be restarted one node at a time. Users on that node will be disconnected and must reconnect.</source>
        <translation>%1 wird Knoten für Knoten neu gestartet. Benutzer auf dem jeweiligen Knoten werden getrennt und müssen sich neu verbinden.</translation>
    </message>
    <message>
        <source>Every instance of %1 will be restarted, a few at a time, as configured for the workload. Users may have to reconnect.</source>
        <translation>Alle Instanzen von %1 werden gemäß der Konfiguration des Workloads nach und nach neu gestartet. Benutzer müssen sich möglicherweise neu verbinden.</translation>
    </message>
    <message>
        <source>A copy of each removed file is saved in %1</source>
        <translation>Eine Kopie jeder entfernten Datei wird in %1 gespeichert</translation>
    </message>
    <message>
        <source>Remove %1 %2 afterwards, or users may be disconnected.</source>
        <translation>Entfernen Sie %1 %2 anschließend, sonst können Benutzerverbindungen getrennt werden.</translation>
    </message>
    <message numerus="yes">
        <source>Install %n activation files</source>
        <comment>Install %n activation file</comment>
        <translation>
            <numerusform>%n Aktivierungsdatei installieren</numerusform>
            <numerusform>%n Aktivierungsdateien installieren</numerusform>
        </translation>
    </message>
    <message>
        <source>Products take a few minutes to respond after installation. Reload the web console afterwards.</source>
        <translation>Produkte antworten erst einige Minuten nach der Installation. Laden Sie die Webkonsole danach neu.</translation>
    </message>
    <message>
        <source>%1 will stop on %2. Its users there will be disconnected, and its settings there will be deleted.</source>
        <translation>Auf %2 wird Folgendes beendet: %1. Die Benutzer dort werden getrennt und die zugehörigen Einstellungen dort gelöscht.</translation>
    </message>
    <message>
        <source>The newer version stays installed, so no users are disconnected</source>
        <translation>Die neuere Version bleibt installiert, daher werden keine Benutzer getrennt</translation>
    </message>
    <message>
        <source>Sync products to %1</source>
        <translation>Produkte auf %1 synchronisieren</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Copy from %1</source>
        <translation>Von %1 kopieren</translation>
    </message>
    <message>
        <source>Remove from %1</source>
        <translation>Von %1 entfernen</translation>
    </message>
    <message>
        <source>Products that are removed from %1 stop there, and their settings are deleted</source>
        <translation>Produkte, die von %1 entfernt werden, werden dort beendet, und ihre Einstellungen werden gelöscht</translation>
    </message>
    <message>
        <source>Only %1 is changed. It does not join the cluster yet.</source>
        <translation>Nur %1 wird geändert. Der Knoten tritt dem Cluster noch nicht bei.</translation>
    </message>
    <message>
        <source>Remove obsolete files</source>
        <translation>Veraltete Dateien entfernen</translation>
    </message>
    <message>
        <source>Sync nodes</source>
        <translation>Knoten synchronisieren</translation>
    </message>
    <message>
        <source>Missing activation files are copied from other nodes, and obsolete files are removed. No users are disconnected. New products take a few minutes to respond.</source>
        <translation>Fehlende Aktivierungsdateien werden von anderen Knoten kopiert, veraltete Dateien werden entfernt. Es werden keine Benutzer getrennt. Neue Produkte antworten erst nach einigen Minuten.</translation>
    </message>
    <message>
        <source>Every node will trust each certificate that any one node trusts. Verify the fingerprints first.</source>
        <translation>Jeder Knoten vertraut danach allen Zertifikaten, denen mindestens ein Knoten vertraut. Prüfen Sie zuerst die Fingerabdrücke.</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>Change the properties of %1</source>
        <translation>Eigenschaften von %1 ändern</translation>
    </message>
    <message>
        <source>Change the properties of %1 (%2)</source>
        <translation>Eigenschaften von %1 ändern (%2)</translation>
    </message>
    <message>
        <source>The service keeps the old values until it is redeployed.</source>
        <translation>Der Dienst läuft mit den alten Werten weiter, bis er neu ausgerollt wird.</translation>
    </message>
    <message>
        <source>These servers form a cluster and do not use replication</source>
        <translation>Diese Server bilden einen Cluster und verwenden keine Replikation</translation>
    </message>
    <message>
        <source>The settings on the primary&apos;s Security tab will overwrite those of the replicas.</source>
        <translation>Die Einstellungen auf der Registerkarte „Security“ des Primärservers überschreiben die der Replikate.</translation>
    </message>
    <message>
        <source>Certificates, Security Proxy, Secure Shell and Credential Store are not replicated.</source>
        <translation>Zertifikate, Security Proxy, Secure Shell und Credential Store werden nicht repliziert.</translation>
    </message>
    <message>
        <source>No users are disconnected. Changes on one server will no longer reach the others.</source>
        <translation>Es werden keine Benutzer getrennt. Änderungen auf einem Server werden nicht mehr an die anderen übertragen.</translation>
    </message>
    <message>
        <source>Return the server to service first</source>
        <translation>Nehmen Sie den Server zuerst wieder in Betrieb</translation>
    </message>
    <message>
        <source>%1 does not match the CA of this cluster</source>
        <translation>%1 passt nicht zur CA dieses Clusters</translation>
    </message>
    <message>
        <source>Enter the password, or recreate the practice cluster</source>
        <translation>Geben Sie das Passwort ein oder erstellen Sie den Übungscluster neu</translation>
    </message>
    <message>
        <source>This cluster has an unfinished run, with its maintenance lease in the namespace &quot;%1&quot;</source>
        <translation>Dieser Cluster hat einen nicht abgeschlossenen Lauf mit einer Wartungssperre im Namespace „%1“</translation>
    </message>
    <message>
        <source>An action is in progress on this cluster, with its maintenance lease in the namespace &quot;%1&quot;</source>
        <translation>Auf diesem Cluster läuft eine Aktion mit einer Wartungssperre im Namespace „%1“</translation>
    </message>
    <message>
        <source>Wait for the action to finish</source>
        <translation>Warten Sie das Ende der Aktion ab</translation>
    </message>
    <message>
        <source>Read-only mode turned on</source>
        <translation>Schreibschutz eingeschaltet</translation>
    </message>
    <message>
        <source>Read-only mode turned off</source>
        <translation>Schreibschutz ausgeschaltet</translation>
    </message>
    <message>
        <source>Environment changed from %1 to %2</source>
        <translation>Umgebung von „%1“ in „%2“ geändert</translation>
    </message>
    <message>
        <source>A cluster name must have 1 to %1 characters</source>
        <translation>Ein Clustername muss 1 bis %1 Zeichen lang sein</translation>
    </message>
    <message>
        <source>Cluster renamed from %1 to %2</source>
        <translation>Cluster von %1 in %2 umbenannt</translation>
    </message>
    <message>
        <source>The cluster&apos;s nodes changed to %1</source>
        <translation>Die Knoten des Clusters haben sich geändert: %1</translation>
    </message>
    <message>
        <source>Accepted the certificate of %1: SHA-256 %2</source>
        <translation>Zertifikat von %1 akzeptiert: SHA-256 %2</translation>
    </message>
    <message>
        <source>Connected to %1</source>
        <translation>Mit %1 verbunden</translation>
    </message>
    <message>
        <source>Connected to %1 as %2</source>
        <translation>Als %2 mit %1 verbunden</translation>
    </message>
    <message>
        <source>This cluster has an unfinished run</source>
        <translation>Dieser Cluster hat einen nicht abgeschlossenen Lauf</translation>
    </message>
    <message>
        <source>Removed %1 from Quorate</source>
        <translation>%1 aus Quorate entfernt</translation>
    </message>
    <message>
        <source>The maintenance lease of this cluster has a fixed location and cannot be moved</source>
        <translation>Die Wartungssperre dieses Clusters hat einen festen Speicherort und kann nicht verschoben werden</translation>
    </message>
    <message>
        <source>checking the maintenance lease in the namespace &quot;%1&quot;</source>
        <translation>Prüfen der Wartungssperre im Namespace „%1“</translation>
    </message>
    <message>
        <source>%1 holds the maintenance lease in the namespace &quot;%2&quot;, and it would not be visible from another namespace</source>
        <translation>%1 hält die Wartungssperre im Namespace „%2“. Aus einem anderen Namespace wäre sie nicht sichtbar</translation>
    </message>
    <message>
        <source>Wait until the lease is released</source>
        <translation>Warten Sie, bis die Sperre freigegeben ist</translation>
    </message>
    <message>
        <source>Maintenance lease moved from the namespace %2 to %1</source>
        <translation>Wartungssperre vom Namespace %2 nach %1 verschoben</translation>
    </message>
    <message>
        <source>Withdrew the confirmation of the voters</source>
        <translation>Bestätigung der stimmberechtigten Knoten zurückgezogen</translation>
    </message>
    <message>
        <source>There are no voters to confirm: the cluster either reports its voters itself or is not responding normally</source>
        <translation>Es gibt nichts zu bestätigen: Der Cluster meldet seine stimmberechtigten Knoten selbst oder antwortet nicht normal</translation>
    </message>
    <message>
        <source>Check the cluster&apos;s status</source>
        <translation>Prüfen Sie den Status des Clusters</translation>
    </message>
    <message>
        <source>The nodes marked as voters are %1, not %2</source>
        <translation>Als stimmberechtigt gekennzeichnet sind %1, nicht %2</translation>
    </message>
    <message>
        <source>Specify exactly these nodes. If etcd has other members, connect with the etcd client certificate instead</source>
        <translation>Geben Sie genau diese Knoten an. Falls etcd weitere Mitglieder hat, verbinden Sie sich stattdessen mit dem etcd-Clientzertifikat</translation>
    </message>
    <message>
        <source>the voters were confirmed by %1 on %2, not read from etcd</source>
        <translation>die stimmberechtigten Knoten wurden von %1 am %2 bestätigt und nicht aus etcd gelesen</translation>
    </message>
    <message>
        <source>Confirmed that these are all the voters: %1</source>
        <translation>Bestätigt, dass dies alle stimmberechtigten Knoten sind: %1</translation>
    </message>
    <message>
        <source>The confirmation of the voters no longer applies, because the control-plane nodes changed</source>
        <translation>Die Bestätigung der stimmberechtigten Knoten gilt nicht mehr, weil sich die Control-Plane-Knoten geändert haben</translation>
    </message>
    <message>
        <source>The cluster file lists no nodes</source>
        <translation>Die Clusterdatei nennt keine Knoten</translation>
    </message>
    <message>
        <source>A node presents a different certificate on every request</source>
        <translation>Ein Knoten liefert bei jeder Anfrage ein anderes Zertifikat</translation>
    </message>
    <message>
        <source>Check for a proxy or load balancer between this computer and the node</source>
        <translation>Prüfen Sie, ob sich zwischen diesem Computer und dem Knoten ein Proxy oder Load Balancer befindet</translation>
    </message>
    <message>
        <source>connecting to %1</source>
        <translation>Verbinden mit %1</translation>
    </message>
    <message>
        <source>The node did not report any cluster members</source>
        <translation>Der Knoten hat keine Clustermitglieder gemeldet</translation>
    </message>
    <message>
        <source>%1 does not allow password sign-in</source>
        <translation>%1 erlaubt keine Anmeldung mit Passwort</translation>
    </message>
    <message>
        <source>Reconnect with its kubeconfig</source>
        <translation>Verbinden Sie sich erneut mit der kubeconfig des Clusters</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Staging</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Practice</source>
        <translation>Übung</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>Nicht festgelegt</translation>
    </message>
    <message>
        <source>The keychain has not responded yet</source>
        <translation>Der Schlüsselbund hat noch nicht geantwortet</translation>
    </message>
    <message>
        <source>If it does not save the password, you will be asked for it again</source>
        <translation>Falls er das Passwort nicht speichert, wird es erneut abgefragt</translation>
    </message>
    <message>
        <source>%1 clusters are named &quot;%2&quot;: %3</source>
        <translation>%1 Cluster heißen „%2“: %3</translation>
    </message>
    <message>
        <source>Specify the cluster by its id, which is the first word of each entry</source>
        <translation>Geben Sie den Cluster über seine ID an; sie steht am Anfang jedes Eintrags</translation>
    </message>
    <message>
        <source>%1 did not respond within %2 s</source>
        <translation>%1 hat nicht innerhalb von %2 s geantwortet</translation>
    </message>
    <message>
        <source>Check the node and the network connection to it</source>
        <translation>Prüfen Sie den Knoten und die Netzwerkverbindung</translation>
    </message>
    <message>
        <source>You are not signed in to this cluster</source>
        <translation>Sie sind bei diesem Cluster nicht angemeldet</translation>
    </message>
    <message>
        <source>Sign in with the user name and password for its nodes</source>
        <translation>Melden Sie sich mit dem Benutzernamen und Passwort für seine Knoten an</translation>
    </message>
    <message>
        <source>A different cluster now responds at this address</source>
        <translation>Unter dieser Adresse antwortet jetzt ein anderer Cluster</translation>
    </message>
    <message>
        <source>Connect to it as a new cluster. It is saved separately, with its own settings</source>
        <translation>Verbinden Sie ihn als neuen Cluster. Er wird separat mit eigenen Einstellungen gespeichert</translation>
    </message>
    <message>
        <source>The CA certificate in the cluster file cannot be read</source>
        <translation>Das CA-Zertifikat in der Clusterdatei kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>Provide it as PEM text in the field &quot;ca&quot;</source>
        <translation>Geben Sie es als PEM-Text im Feld „ca“ an</translation>
    </message>
    <message>
        <source>%1 nodes are named &quot;%2&quot;: %3</source>
        <translation>%1 Knoten heißen „%2“: %3</translation>
    </message>
    <message>
        <source>Specify the node by its id</source>
        <translation>Geben Sie den Knoten über seine ID an</translation>
    </message>
    <message>
        <source>nothing was sent</source>
        <translation>es wurde nichts gesendet</translation>
    </message>
    <message>
        <source>No response from %1, so this list is incomplete</source>
        <translation>Keine Antwort von %1, daher ist diese Liste unvollständig</translation>
    </message>
    <message>
        <source>%1/system.yaml: id: must be &quot;%2&quot;, the name of its folder</source>
        <translation>%1/system.yaml: id: muss „%2“ sein, der Name des Ordners</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid SSH host</source>
        <translation>„%1“ ist kein gültiger SSH-Host</translation>
    </message>
    <message>
        <source>Use the form host, user@host or host:port</source>
        <translation>Verwenden Sie die Form host, user@host oder host:port</translation>
    </message>
    <message>
        <source>%1 is listed twice</source>
        <translation>%1 ist doppelt angegeben</translation>
    </message>
    <message>
        <source>List each host once. If hosts differ only by port, give them aliases in your SSH configuration</source>
        <translation>Geben Sie jeden Host nur einmal an. Hosts, die sich nur im Port unterscheiden, benötigen Aliasse in Ihrer SSH-Konfiguration</translation>
    </message>
    <message>
        <source>No hosts are listed</source>
        <translation>Es sind keine Hosts angegeben</translation>
    </message>
    <message>
        <source>List every host of the cluster</source>
        <translation>Geben Sie alle Hosts des Clusters an</translation>
    </message>
    <message>
        <source>The system %1 has no secret &quot;%2&quot;</source>
        <translation>Das System %1 hat keine geheime Einstellung „%2“</translation>
    </message>
    <message>
        <source>Connect without it</source>
        <translation>Verbinden Sie sich ohne diese Angabe</translation>
    </message>
    <message>
        <source>%1 contains no certificate</source>
        <translation>%1 enthält kein Zertifikat</translation>
    </message>
    <message>
        <source>Choose a PEM file that contains the CA certificate</source>
        <translation>Wählen Sie eine PEM-Datei mit dem CA-Zertifikat aus</translation>
    </message>
    <message>
        <source>The definition of %1 was tested only against a simulation, not against the real product.</source>
        <translation>Die Definition von %1 wurde nur mit einer Simulation getestet, nicht mit dem echten Produkt.</translation>
    </message>
    <message>
        <source>The SSH configuration %1 does not exist</source>
        <translation>Die SSH-Konfiguration %1 existiert nicht</translation>
    </message>
    <message>
        <source>Check the path</source>
        <translation>Prüfen Sie den Pfad</translation>
    </message>
    <message>
        <source>There is no system &quot;%1&quot;. Available systems: %2</source>
        <translation>Es gibt kein System „%1“. Verfügbare Systeme: %2</translation>
    </message>
    <message>
        <source>To add your own definition, put it in %1</source>
        <translation>Eine eigene Definition legen Sie in %1 ab</translation>
    </message>
    <message>
        <source>The definition of %1 has not been accepted, so none of its commands were run</source>
        <translation>Die Definition von %1 wurde nicht akzeptiert, daher wurde keiner ihrer Befehle ausgeführt</translation>
    </message>
    <message>
        <source>The definition of %1 has changed since it was accepted, so none of its commands were run</source>
        <translation>Die Definition von %1 wurde seit dem Akzeptieren geändert, daher wurde keiner ihrer Befehle ausgeführt</translation>
    </message>
    <message>
        <source>Review its commands and accept them</source>
        <translation>Prüfen und akzeptieren Sie ihre Befehle</translation>
    </message>
    <message>
        <source>Accepted the system definition %1: SHA-256 %2</source>
        <translation>Systemdefinition %1 akzeptiert: SHA-256 %2</translation>
    </message>
    <message>
        <source>Trusted certificate added (%1): %2, SHA-256 %3</source>
        <translation>Vertrauenswürdiges Zertifikat hinzugefügt (%1): %2, SHA-256 %3</translation>
    </message>
    <message>
        <source>Trusted certificate removed (%1): %2, SHA-256 %3</source>
        <translation>Vertrauenswürdiges Zertifikat entfernt (%1): %2, SHA-256 %3</translation>
    </message>
    <message>
        <source>CA of %1</source>
        <translation>CA von %1</translation>
    </message>
    <message>
        <source>package publisher for %1</source>
        <translation>Paketherausgeber für %1</translation>
    </message>
    <message>
        <source>%1 is already connected, and this file changes which certificates are trusted: %2</source>
        <translation>%1 ist bereits verbunden, und diese Datei ändert, welchen Zertifikaten vertraut wird: %2</translation>
    </message>
    <message>
        <source>Accept them only if the cluster&apos;s administrator confirms the fingerprints</source>
        <translation>Akzeptieren Sie sie nur, wenn die Administration des Clusters die Fingerabdrücke bestätigt</translation>
    </message>
    <message>
        <source>Signing in to %1 requires input, but Quorate cannot prompt for it</source>
        <translation>Die Anmeldung bei %1 erfordert eine Eingabe, die Quorate nicht abfragen kann</translation>
    </message>
    <message>
        <source>This version of Quorate does not support clusters of the type &quot;%1&quot;</source>
        <translation>Diese Version von Quorate unterstützt keine Cluster vom Typ „%1“</translation>
    </message>
    <message>
        <source>Use the version that the cluster was connected with</source>
        <translation>Verwenden Sie die Version, mit der der Cluster verbunden wurde</translation>
    </message>
    <message>
        <source>Procedure &quot;%1&quot; was not found</source>
        <translation>Das Verfahren „%1“ wurde nicht gefunden</translation>
    </message>
    <message>
        <source>Check the ID in the list of procedures</source>
        <translation>Prüfen Sie die ID in der Liste der Verfahren</translation>
    </message>
    <message>
        <source>No keychain is available to store a signing key</source>
        <translation>Es ist kein Schlüsselbund verfügbar, um einen Signaturschlüssel zu speichern</translation>
    </message>
    <message>
        <source>Run Quorate with a keychain, then save the report again</source>
        <translation>Starten Sie Quorate mit einem Schlüsselbund und speichern Sie den Bericht erneut</translation>
    </message>
    <message>
        <source>The signing key is created when the first report is saved</source>
        <translation>Der Signaturschlüssel wird beim Speichern des ersten Berichts erstellt</translation>
    </message>
    <message>
        <source>Cannot create the folder %1</source>
        <translation>Der Ordner %1 kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>Choose another folder</source>
        <translation>Wählen Sie einen anderen Ordner</translation>
    </message>
    <message>
        <source>Choose another folder, or check its permissions</source>
        <translation>Wählen Sie einen anderen Ordner oder prüfen Sie die Berechtigungen</translation>
    </message>
    <message>
        <source>Run %1 is still active on this cluster</source>
        <translation>Lauf %1 ist auf diesem Cluster noch aktiv</translation>
    </message>
    <message>
        <source>Resume or cancel that run first</source>
        <translation>Setzen Sie diesen Lauf zuerst fort oder brechen Sie ihn ab</translation>
    </message>
    <message>
        <source>Warning %1 has not been accepted: %2</source>
        <translation>Die Warnung %1 wurde nicht akzeptiert: %2</translation>
    </message>
    <message>
        <source>Accept the warning, or fix its cause</source>
        <translation>Akzeptieren Sie die Warnung oder beheben Sie ihre Ursache</translation>
    </message>
    <message>
        <source>This plan disconnects users: %1</source>
        <translation>Dieser Plan trennt Benutzerverbindungen: %1</translation>
    </message>
    <message>
        <source>Confirm that users may be disconnected</source>
        <translation>Bestätigen Sie, dass Benutzerverbindungen getrennt werden dürfen</translation>
    </message>
    <message>
        <source>%1 has changed since the plan was created</source>
        <translation>%1 wurde seit dem Erstellen des Plans geändert</translation>
    </message>
    <message>
        <source>Restore the original file, or create a new plan</source>
        <translation>Stellen Sie die ursprüngliche Datei wieder her oder erstellen Sie einen neuen Plan</translation>
    </message>
    <message>
        <source>Fix these problems, then start again. No changes were made</source>
        <translation>Beheben Sie diese Probleme und starten Sie erneut. Es wurde nichts geändert</translation>
    </message>
    <message>
        <source>%1 confirmed that the cleanup was completed manually</source>
        <translation>%1 hat bestätigt, dass manuell aufgeräumt wurde</translation>
    </message>
    <message>
        <source>Run &quot;%1&quot; was not found</source>
        <translation>Der Lauf „%1“ wurde nicht gefunden</translation>
    </message>
    <message>
        <source>Check the run ID in the list of runs</source>
        <translation>Prüfen Sie die ID in der Liste der Läufe</translation>
    </message>
    <message>
        <source>run %1</source>
        <translation>Lauf %1</translation>
    </message>
    <message>
        <source>The journal of run %1 does not record how the run ended</source>
        <translation>Im Journal von Lauf %1 ist nicht vermerkt, wie der Lauf endete</translation>
    </message>
    <message>
        <source>Restore the store from a backup</source>
        <translation>Stellen Sie den Datenspeicher aus einer Sicherung wieder her</translation>
    </message>
    <message>
        <source>Run %1 was abandoned: %2</source>
        <translation>Lauf %1 wurde aufgegeben: %2</translation>
    </message>
    <message>
        <source>Run %1 is still active</source>
        <translation>Lauf %1 ist noch aktiv</translation>
    </message>
    <message>
        <source>Resume or cancel the run. It performs its own cleanup</source>
        <translation>Setzen Sie den Lauf fort oder brechen Sie ihn ab. Er räumt selbst auf</translation>
    </message>
    <message>
        <source>Run %1 has no pending cleanup tasks</source>
        <translation>Lauf %1 hat keine offenen Aufräumaufgaben</translation>
    </message>
    <message>
        <source>%1 confirmed that the cleanup of run %2 was completed manually: %3</source>
        <translation>%1 hat bestätigt, dass die Aufräumaufgaben von Lauf %2 manuell erledigt wurden: %3</translation>
    </message>
    <message>
        <source>This build does not support reports</source>
        <translation>Dieser Build unterstützt keine Berichte</translation>
    </message>
    <message>
        <source>it was sent to the process that previously controlled the run</source>
        <translation>Er wurde an den Prozess gesendet, der den Lauf zuvor gesteuert hat</translation>
    </message>
    <message>
        <source>it was sent %1 ago</source>
        <translation>Er wurde vor %1 gesendet</translation>
    </message>
    <message>
        <source>it was not available at that point</source>
        <translation>Er war zu diesem Zeitpunkt nicht verfügbar</translation>
    </message>
    <message>
        <source>the run had moved on to another step</source>
        <translation>Der Lauf war bereits bei einem anderen Schritt</translation>
    </message>
    <message>
        <source>The command &quot;%1&quot; is not available now</source>
        <translation>Der Befehl „%1“ ist derzeit nicht verfügbar</translation>
    </message>
    <message>
        <source>Check the run&apos;s status to see the available commands</source>
        <translation>Die verfügbaren Befehle finden Sie im Status des Laufs</translation>
    </message>
    <message>
        <source>This run has already been started</source>
        <translation>Dieser Lauf wurde bereits gestartet</translation>
    </message>
    <message>
        <source>The run did not start</source>
        <translation>Der Lauf ist nicht gestartet</translation>
    </message>
    <message>
        <source>Run %1 has no journal</source>
        <translation>Lauf %1 hat kein Journal</translation>
    </message>
    <message>
        <source>This run has already ended</source>
        <translation>Dieser Lauf ist bereits beendet</translation>
    </message>
    <message>
        <source>This run cannot be resumed</source>
        <translation>Dieser Lauf kann nicht fortgesetzt werden</translation>
    </message>
    <message>
        <source>writing the journal of run %1</source>
        <translation>Schreiben des Journals von Lauf %1</translation>
    </message>
    <message>
        <source>Run %1 is controlled by another Quorate process and cannot be read by this one</source>
        <translation>Lauf %1 wird von einem anderen Quorate-Prozess gesteuert und kann von diesem Prozess nicht gelesen werden</translation>
    </message>
    <message>
        <source>Use that process, or close it first</source>
        <translation>Verwenden Sie den anderen Prozess oder beenden Sie ihn zuerst</translation>
    </message>
    <message>
        <source>continued outside the maintenance window</source>
        <translation>außerhalb des Wartungsfensters fortgesetzt</translation>
    </message>
    <message>
        <source>resumed</source>
        <translation>fortgesetzt</translation>
    </message>
    <message>
        <source>pause requested</source>
        <translation>Anhalten angefordert</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>abgebrochen</translation>
    </message>
    <message>
        <source>retried</source>
        <translation>wiederholt</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>marked as done</source>
        <translation>als erledigt markiert</translation>
    </message>
    <message>
        <source>marked as not done</source>
        <translation>als nicht erledigt markiert</translation>
    </message>
    <message>
        <source>%1 (run %2): %3</source>
        <translation>%1 (Lauf %2): %3</translation>
    </message>
    <message>
        <source>&quot;%1&quot;: %2</source>
        <translation>„%1“: %2</translation>
    </message>
    <message>
        <source>Run %1 is being released</source>
        <translation>Lauf %1 wird gerade freigegeben</translation>
    </message>
    <message>
        <source>Try again in a moment</source>
        <translation>Versuchen Sie es gleich noch einmal</translation>
    </message>
    <message>
        <source>Run %1 has already ended</source>
        <translation>Lauf %1 ist bereits beendet</translation>
    </message>
    <message>
        <source>started</source>
        <translation>gestartet</translation>
    </message>
    <message>
        <source>Cannot write the run&apos;s lock file %1</source>
        <translation>Die Sperrdatei %1 des Laufs kann nicht geschrieben werden</translation>
    </message>
    <message>
        <source>Free up disk space and check the folder&apos;s permissions</source>
        <translation>Geben Sie Speicherplatz frei und prüfen Sie die Berechtigungen des Ordners</translation>
    </message>
    <message>
        <source>Run %1 is controlled by another Quorate process</source>
        <translation>Lauf %1 wird von einem anderen Quorate-Prozess gesteuert</translation>
    </message>
    <message>
        <source>Run %1 has moved on to another step</source>
        <translation>Lauf %1 ist inzwischen bei einem anderen Schritt</translation>
    </message>
    <message>
        <source>Check the run&apos;s current status</source>
        <translation>Prüfen Sie den aktuellen Status des Laufs</translation>
    </message>
    <message>
        <source>Run %1 is not waiting for an operator in this process</source>
        <translation>Lauf %1 wartet in diesem Prozess nicht auf eine Eingabe</translation>
    </message>
    <message>
        <source>Run %1 is pausing because its cluster is now read-only</source>
        <translation>Lauf %1 wird angehalten, weil sein Cluster jetzt schreibgeschützt ist</translation>
    </message>
    <message>
        <source>the run was being released</source>
        <translation>Der Lauf wurde gerade freigegeben</translation>
    </message>
    <message>
        <source>Run %1: the command &quot;%2&quot; from %3 was ignored: %4</source>
        <translation>Lauf %1: Der Befehl „%2“ von %3 wurde ignoriert: %4</translation>
    </message>
    <message>
        <source>Cluster &quot;%1&quot; was not found</source>
        <translation>Der Cluster „%1“ wurde nicht gefunden</translation>
    </message>
    <message>
        <source>Connect to the cluster first</source>
        <translation>Verbinden Sie sich zuerst mit dem Cluster</translation>
    </message>
    <message>
        <source>%1: the ID &quot;%2&quot; is already in use</source>
        <translation>%1: Die ID „%2“ wird bereits verwendet</translation>
    </message>
    <message>
        <source>Give each procedure a unique ID</source>
        <translation>Geben Sie jedem Verfahren eine eindeutige ID</translation>
    </message>
    <message>
        <source>Multiple files, checksums, keyrings and package versions apply only to hosts managed over SSH</source>
        <translation>Mehrere Dateien, Prüfsummen, Schlüsseldateien und Paketversionen gelten nur für Hosts, die über SSH verwaltet werden</translation>
    </message>
    <message>
        <source>Select such a cluster, or specify only the signed package file</source>
        <translation>Wählen Sie einen solchen Cluster aus oder geben Sie nur die signierte Paketdatei an</translation>
    </message>
    <message numerus="yes">
        <source>Stage %1 on %n nodes</source>
        <comment>Stage %1 on %n node</comment>
        <translation>
            <numerusform>%1 auf %n Knoten bereitstellen</numerusform>
            <numerusform>%1 auf %n Knoten bereitstellen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: started (SHA-256 %2)</source>
        <translation>%1: gestartet (SHA-256 %2)</translation>
    </message>
    <message>
        <source>%1: completed</source>
        <translation>%1: abgeschlossen</translation>
    </message>
    <message>
        <source>The file name %1 does not contain a version</source>
        <translation>Der Dateiname %1 enthält keine Version</translation>
    </message>
    <message>
        <source>The file name %1 does not match the package names of %2</source>
        <translation>Der Dateiname %1 entspricht nicht den Paketnamen von %2</translation>
    </message>
    <message>
        <source>Check that this is the right file. If it is, specify the package version</source>
        <translation>Prüfen Sie, ob dies die richtige Datei ist. Falls ja, geben Sie die Paketversion an</translation>
    </message>
    <message>
        <source>the vendor&apos;s check on each node</source>
        <translation>Prüfung des Herstellers auf jedem Knoten</translation>
    </message>
    <message>
        <source>%1 has not been verified</source>
        <translation>%1 wurde nicht verifiziert</translation>
    </message>
    <message>
        <source>Specify the SHA-256 that the vendor publishes, or put the signature (.asc, .sig or .p7s) next to the file and specify the vendor&apos;s keyring</source>
        <translation>Geben Sie die vom Hersteller veröffentlichte SHA-256-Prüfsumme an, oder legen Sie die Signatur (.asc, .sig oder .p7s) neben der Datei ab und geben Sie die Schlüsseldatei des Herstellers an</translation>
    </message>
    <message>
        <source>Cannot create the folder &quot;%1&quot;</source>
        <translation>Der Ordner „%1“ kann nicht erstellt werden</translation>
    </message>
    <message>
        <source>Check its permissions, or choose a different data folder</source>
        <translation>Prüfen Sie die Berechtigungen oder wählen Sie einen anderen Datenordner</translation>
    </message>
    <message>
        <source>The job was killed before it recorded a result</source>
        <translation>Der Job wurde beendet, bevor er ein Ergebnis gespeichert hat</translation>
    </message>
    <message>
        <source>Lowest fault tolerance: %1</source>
        <translation>Geringste Ausfalltoleranz: %1</translation>
    </message>
    <message>
        <source>Lowest fault tolerance outside the planned outage: %1</source>
        <translation>Geringste Ausfalltoleranz außerhalb der geplanten Ausfallzeit: %1</translation>
    </message>
    <message>
        <source>Fault tolerance is not simulated while the product upgrades its nodes automatically</source>
        <translation>Die Ausfalltoleranz wird nicht simuliert, während das Produkt seine Knoten automatisch aktualisiert</translation>
    </message>
    <message>
        <source>Lowest fault tolerance: %1, while a node is out of service</source>
        <translation>Geringste Ausfalltoleranz: %1, während ein Knoten außer Betrieb ist</translation>
    </message>
    <message numerus="yes">
        <source>Simulated %n runs with injected faults</source>
        <comment>Simulated %n run with injected faults</comment>
        <translation>
            <numerusform>%n Lauf mit künstlichen Fehlern simuliert</numerusform>
            <numerusform>%n Läufe mit künstlichen Fehlern simuliert</numerusform>
        </translation>
    </message>
    <message>
        <source>No safety violations were found</source>
        <translation>Es wurden keine Verstöße gegen Sicherheitsregeln gefunden</translation>
    </message>
    <message numerus="yes">
        <source>%n safety violations were found</source>
        <comment>%n safety violation was found</comment>
        <translation>
            <numerusform>Es wurde %n Verstoß gegen Sicherheitsregeln gefunden</numerusform>
            <numerusform>Es wurden %n Verstöße gegen Sicherheitsregeln gefunden</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 did not respond within %2</source>
        <translation>%1 hat nicht innerhalb von %2 geantwortet</translation>
    </message>
    <message>
        <source>Quorate cannot start the ssh program</source>
        <translation>Quorate kann das Programm ssh nicht starten</translation>
    </message>
    <message>
        <source>Install the OpenSSH client</source>
        <translation>Installieren Sie den OpenSSH-Client</translation>
    </message>
    <message>
        <source>sudo password for %1:</source>
        <translation>sudo-Passwort für %1:</translation>
    </message>
    <message>
        <source>The SSH connection to %1 was lost</source>
        <translation>Die SSH-Verbindung zu %1 wurde unterbrochen</translation>
    </message>
    <message>
        <source>The host key of %1 has changed to %2</source>
        <translation>Der Hostschlüssel von %1 hat sich geändert und lautet jetzt %2</translation>
    </message>
    <message>
        <source>Compare it with the key shown on the host&apos;s console. Remove the old entry (%1) only if they match</source>
        <translation>Vergleichen Sie ihn mit dem Schlüssel auf der Konsole des Hosts. Entfernen Sie den alten Eintrag (%1) nur, wenn beide übereinstimmen</translation>
    </message>
    <message>
        <source>The host key of %1 is not trusted</source>
        <translation>Der Hostschlüssel von %1 ist nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Verify its fingerprint and add it to your known_hosts file</source>
        <translation>Verifizieren Sie den Fingerabdruck und tragen Sie den Schlüssel in Ihre Datei known_hosts ein</translation>
    </message>
    <message>
        <source>%1 denied the SSH login: %2</source>
        <translation>%1 hat die SSH-Anmeldung abgelehnt: %2</translation>
    </message>
    <message>
        <source>Check the user name and key, and make sure that you can log in with ssh</source>
        <translation>Prüfen Sie Benutzernamen und Schlüssel und stellen Sie sicher, dass Sie sich mit ssh anmelden können</translation>
    </message>
    <message>
        <source>Cannot connect to %1: %2</source>
        <translation>Verbindung zu %1 nicht möglich: %2</translation>
    </message>
    <message>
        <source>Check the host name and the network, and make sure that you can log in with ssh</source>
        <translation>Prüfen Sie Hostnamen und Netzwerk und stellen Sie sicher, dass Sie sich mit ssh anmelden können</translation>
    </message>
    <message>
        <source>The SSH configuration cannot be used: %1</source>
        <translation>Die SSH-Konfiguration kann nicht verwendet werden: %1</translation>
    </message>
    <message>
        <source>Correct the configuration file</source>
        <translation>Korrigieren Sie die Konfigurationsdatei</translation>
    </message>
    <message>
        <source>%1 closed the connection without starting a shell</source>
        <translation>%1 hat die Verbindung geschlossen, ohne eine Shell zu starten</translation>
    </message>
    <message>
        <source>sudo failed on %1: %2</source>
        <translation>sudo ist auf %1 fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>Disable requiretty for this user in sudoers, or log in as root</source>
        <translation>Deaktivieren Sie requiretty für diesen Benutzer in sudoers, oder melden Sie sich als root an</translation>
    </message>
    <message>
        <source>Allow this user to run sh with sudo, or log in as root</source>
        <translation>Erlauben Sie diesem Benutzer, sh mit sudo auszuführen, oder melden Sie sich als root an</translation>
    </message>
    <message>
        <source>A command on %1 produced too much output</source>
        <translation>Ein Befehl auf %1 hat zu viel Ausgabe erzeugt</translation>
    </message>
    <message>
        <source>Limit its output in the system definition</source>
        <translation>Begrenzen Sie seine Ausgabe in der Systemdefinition</translation>
    </message>
    <message>
        <source>Check the folder and the free space on this computer</source>
        <translation>Prüfen Sie den Ordner und den freien Speicherplatz auf diesem Computer</translation>
    </message>
    <message>
        <source>the SHA-256 checksum does not match</source>
        <translation>Die SHA-256-Prüfsumme stimmt nicht</translation>
    </message>
    <message>
        <source>The download failed: %1</source>
        <translation>Das Herunterladen ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Check the file on the host, then try again</source>
        <translation>Prüfen Sie die Datei auf dem Host und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>The activity log has been altered: entry %1 does not match the hash chain</source>
        <translation>Das Aktivitätsprotokoll wurde verändert: Eintrag %1 passt nicht zur Hash-Kette</translation>
    </message>
    <message>
        <source>Compare it with a backup of %1</source>
        <translation>Vergleichen Sie es mit einer Sicherung von %1</translation>
    </message>
    <message>
        <source>Cannot open the database %1: %2</source>
        <translation>Die Datenbank %1 kann nicht geöffnet werden: %2</translation>
    </message>
    <message>
        <source>Check that the folder exists and is writable, or use another data folder</source>
        <translation>Prüfen Sie, ob der Ordner existiert und beschreibbar ist, oder verwenden Sie einen anderen Datenordner</translation>
    </message>
    <message>
        <source>its permissions cannot be restricted to its owner</source>
        <translation>ihre Berechtigungen lassen sich nicht auf den Eigentümer beschränken</translation>
    </message>
    <message>
        <source>Qt&apos;s SQLite driver is not installed</source>
        <translation>Der SQLite-Treiber von Qt ist nicht installiert</translation>
    </message>
    <message>
        <source>opening the database</source>
        <translation>beim Öffnen der Datenbank</translation>
    </message>
    <message>
        <source>The database %1 was deleted or moved</source>
        <translation>Die Datenbank %1 wurde gelöscht oder verschoben</translation>
    </message>
    <message>
        <source>Move the folder back to its original location</source>
        <translation>Verschieben Sie den Ordner an seinen ursprünglichen Ort zurück</translation>
    </message>
    <message>
        <source>The database %1 belongs to another application</source>
        <translation>Die Datenbank %1 gehört zu einer anderen Anwendung</translation>
    </message>
    <message>
        <source>Use another data folder</source>
        <translation>Verwenden Sie einen anderen Datenordner</translation>
    </message>
    <message>
        <source>The database %1 has an invalid schema version (%2)</source>
        <translation>Die Datenbank %1 hat eine ungültige Schemaversion (%2)</translation>
    </message>
    <message>
        <source>Restore it from a backup, or use another data folder</source>
        <translation>Stellen Sie sie aus einer Sicherung wieder her oder verwenden Sie einen anderen Datenordner</translation>
    </message>
    <message>
        <source>The database %1 was written by a newer version of Quorate (schema %2; this version supports %3)</source>
        <translation>Die Datenbank %1 stammt von einer neueren Quorate-Version (Schema %2; diese Version unterstützt %3)</translation>
    </message>
    <message>
        <source>Use the newer version, or use another data folder</source>
        <translation>Verwenden Sie die neuere Version oder einen anderen Datenordner</translation>
    </message>
    <message>
        <source>The saved cluster %1 cannot be read: %2</source>
        <translation>Der gespeicherte Cluster %1 ist nicht lesbar: %2</translation>
    </message>
    <message>
        <source>Restore the database from a backup, or use another data folder</source>
        <translation>Stellen Sie die Datenbank aus einer Sicherung wieder her oder verwenden Sie einen anderen Datenordner</translation>
    </message>
    <message>
        <source>The cluster %1 was removed by another process</source>
        <translation>Der Cluster %1 wurde von einem anderen Prozess entfernt</translation>
    </message>
    <message>
        <source>Cannot add record %3 to the journal of run %1, which ends at record %2</source>
        <translation>Eintrag %3 kann nicht an das Journal von Lauf %1 angefügt werden, da es mit Eintrag %2 endet</translation>
    </message>
    <message>
        <source>Another Quorate process has continued this run. Open it again</source>
        <translation>Ein anderer Quorate-Prozess hat diesen Lauf fortgesetzt. Öffnen Sie ihn erneut</translation>
    </message>
    <message>
        <source>Another run is still active on this cluster</source>
        <translation>Auf diesem Cluster ist noch ein anderer Lauf aktiv</translation>
    </message>
    <message>
        <source>Cannot read record %1 in the journal of run %2</source>
        <translation>Eintrag %1 im Journal von Lauf %2 kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>The database %1 is locked by another process</source>
        <translation>Die Datenbank %1 ist von einem anderen Prozess gesperrt</translation>
    </message>
    <message>
        <source>Close the other program, or try again in a moment</source>
        <translation>Schließen Sie das andere Programm oder versuchen Sie es gleich noch einmal</translation>
    </message>
    <message>
        <source>Access to the database %1 was denied: %2</source>
        <translation>Der Zugriff auf die Datenbank %1 wurde verweigert: %2</translation>
    </message>
    <message>
        <source>Ask its owner to open it once with Quorate and then grant you SELECT on its tables. Importing also requires INSERT, UPDATE and DELETE</source>
        <translation>Bitten Sie den Eigentümer, sie einmal mit Quorate zu öffnen und Ihnen dann SELECT auf ihre Tabellen zu gewähren. Zum Importieren sind außerdem INSERT, UPDATE und DELETE erforderlich</translation>
    </message>
    <message>
        <source>The disk that holds the database %1 is full</source>
        <translation>Der Datenträger mit der Datenbank %1 ist voll</translation>
    </message>
    <message>
        <source>Free up disk space</source>
        <translation>Geben Sie Speicherplatz frei</translation>
    </message>
    <message>
        <source>The database %1 is damaged (%2)</source>
        <translation>Die Datenbank %1 ist beschädigt (%2)</translation>
    </message>
    <message>
        <source>Restore the file from a backup. If you have no backup, rename the file and reconnect your clusters. Their history stays in the renamed file</source>
        <translation>Stellen Sie die Datei aus einer Sicherung wieder her. Falls Sie keine haben, benennen Sie die Datei um und verbinden Sie Ihre Cluster neu. Ihr Verlauf bleibt in der umbenannten Datei erhalten</translation>
    </message>
    <message>
        <source>An error occurred in the database %1: %2</source>
        <translation>In der Datenbank %1 ist ein Fehler aufgetreten: %2</translation>
    </message>
    <message>
        <source>Check the disk and the folder&apos;s permissions</source>
        <translation>Prüfen Sie den Datenträger und die Berechtigungen des Ordners</translation>
    </message>
    <message>
        <source>Cannot open the usage data in %1: %2</source>
        <translation>Die Nutzungsdaten in %1 können nicht geöffnet werden: %2</translation>
    </message>
    <message>
        <source>the address has no database name</source>
        <translation>In der Adresse fehlt der Datenbankname</translation>
    </message>
    <message>
        <source>Use the format postgresql://user@host/database</source>
        <translation>Verwenden Sie das Format postgresql://user@host/database</translation>
    </message>
    <message>
        <source>The database address contains a password, which other users could see</source>
        <translation>Die Datenbankadresse enthält ein Passwort, das andere Benutzer sehen könnten</translation>
    </message>
    <message>
        <source>Remove the password from the address and put it in ~/.pgpass or PGPASSWORD</source>
        <translation>Entfernen Sie das Passwort aus der Adresse und hinterlegen Sie es in ~/.pgpass oder PGPASSWORD</translation>
    </message>
    <message>
        <source>Check the address and your access to the server</source>
        <translation>Prüfen Sie die Adresse und Ihren Zugriff auf den Server</translation>
    </message>
    <message>
        <source>Check that the folder exists and is writable</source>
        <translation>Prüfen Sie, ob der Ordner existiert und beschreibbar ist</translation>
    </message>
    <message>
        <source>the Qt database driver is not installed</source>
        <translation>Der Qt-Datenbanktreiber ist nicht installiert</translation>
    </message>
    <message>
        <source>Install libqt6sql6-psql or libqt6sql6-sqlite</source>
        <translation>Installieren Sie libqt6sql6-psql oder libqt6sql6-sqlite</translation>
    </message>
    <message>
        <source>The usage data was written by a newer version of Quorate</source>
        <translation>Die Nutzungsdaten stammen von einer neueren Quorate-Version</translation>
    </message>
    <message>
        <source>Update Quorate to open it</source>
        <translation>Aktualisieren Sie Quorate, um sie zu öffnen</translation>
    </message>
    <message>
        <source>The usage data for %1 is damaged</source>
        <translation>Die Nutzungsdaten vom %1 sind beschädigt</translation>
    </message>
    <message>
        <source>Restore it from a backup</source>
        <translation>Stellen Sie die Daten aus einer Sicherung wieder her</translation>
    </message>
    <message numerus="yes">
        <source>%n duplicate rows were ignored</source>
        <comment>%n duplicate row was ignored</comment>
        <translation>
            <numerusform>%n doppelte Zeile wurde ignoriert</numerusform>
            <numerusform>%n doppelte Zeilen wurden ignoriert</numerusform>
        </translation>
    </message>
    <message>
        <source>The file contains no readable usage data</source>
        <translation>Die Datei enthält keine lesbaren Nutzungsdaten</translation>
    </message>
    <message>
        <source>The usage data can have at most %1 custom attributes</source>
        <translation>Die Nutzungsdaten können höchstens %1 eigene Attribute haben</translation>
    </message>
    <message>
        <source>Import fewer columns as attributes</source>
        <translation>Importieren Sie weniger Spalten als Attribute</translation>
    </message>
    <message>
        <source>The usage data is damaged</source>
        <translation>Die Nutzungsdaten sind beschädigt</translation>
    </message>
    <message>
        <source>The import cannot be undone, because the usage data for the same days has changed since then</source>
        <translation>Der Import kann nicht rückgängig gemacht werden, da sich die Nutzungsdaten derselben Tage inzwischen geändert haben</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be HOST:PORT</source>
        <translation>„%1“ muss HOST:PORT sein</translation>
    </message>
    <message>
        <source>the name &quot;%1&quot; must match %2</source>
        <translation>der Name „%1“ muss zu %2 passen</translation>
    </message>
    <message>
        <source>requires SSH, but ssh.shell is none</source>
        <translation>erfordert SSH, aber ssh.shell ist none</translation>
    </message>
    <message>
        <source>a URL that starts with / requires the field &quot;https&quot;</source>
        <translation>eine URL, die mit / beginnt, erfordert das Feld „https“</translation>
    </message>
    <message>
        <source>only the requests of an action can save a file</source>
        <translation>nur die Anfragen einer Aktion können eine Datei speichern</translation>
    </message>
    <message>
        <source>a poll cannot contain another poll</source>
        <translation>eine Abfrage darf keine weitere Abfrage enthalten</translation>
    </message>
    <message>
        <source>the secret &quot;%1&quot; can only be sent in a request whose URL starts with /</source>
        <translation>das Geheimnis „%1“ darf nur in einer Anfrage gesendet werden, deren URL mit / beginnt</translation>
    </message>
    <message>
        <source>specify either &quot;run&quot; or &quot;request&quot;, not both</source>
        <translation>geben Sie entweder „run“ oder „request“ an, nicht beides</translation>
    </message>
    <message>
        <source>must be a user name</source>
        <translation>muss ein Benutzername sein</translation>
    </message>
    <message>
        <source>requires ssh.shell to be sh</source>
        <translation>erfordert für ssh.shell den Wert sh</translation>
    </message>
    <message>
        <source>must be a port number or a variable</source>
        <translation>muss eine Portnummer oder eine Variable sein</translation>
    </message>
    <message>
        <source>each request must have a URL that starts with /, and cannot use &quot;node&quot; or jq expressions</source>
        <translation>jede Anfrage muss eine URL haben, die mit / beginnt, und darf weder „node“ noch jq-Ausdrücke verwenden</translation>
    </message>
    <message>
        <source>must list HTTP status codes from 300 to 499</source>
        <translation>muss HTTP-Statuscodes von 300 bis 499 auflisten</translation>
    </message>
    <message>
        <source>missing; specify &quot;run&quot; or &quot;request&quot;</source>
        <translation>fehlt; geben Sie „run“ oder „request“ an</translation>
    </message>
    <message>
        <source>must have the form https://$address:PORT/PATH</source>
        <translation>muss die Form https://$address:PORT/PATH haben</translation>
    </message>
    <message>
        <source>these requests send the private key, so each URL must start with /</source>
        <translation>diese Anfragen senden den privaten Schlüssel, daher muss jede URL mit / beginnen</translation>
    </message>
    <message>
        <source>specify either &quot;requests&quot; or &quot;instructions&quot;</source>
        <translation>geben Sie entweder „requests“ oder „instructions“ an</translation>
    </message>
    <message>
        <source>requires &quot;https&quot; or &quot;tls-endpoints&quot;</source>
        <translation>erfordert „https“ oder „tls-endpoints“</translation>
    </message>
    <message>
        <source>requires the field &quot;https&quot;, and cannot have a default</source>
        <translation>erfordert das Feld „https“ und darf keinen Standardwert haben</translation>
    </message>
    <message>
        <source>looks like a secret, but settings are stored in plain text; read secrets from a file on the node</source>
        <translation>sieht nach einem Geheimnis aus, aber Einstellungen werden im Klartext gespeichert; lesen Sie Geheimnisse aus einer Datei auf dem Knoten</translation>
    </message>
    <message>
        <source>requires SSH, but ssh.on-demand is true</source>
        <translation>erfordert SSH, aber ssh.on-demand ist true</translation>
    </message>
    <message>
        <source>must be a name of at most %1 characters, without commas</source>
        <translation>muss ein Name mit höchstens %1 Zeichen und ohne Kommas sein</translation>
    </message>
    <message>
        <source>must be one of majority, exactly-one, or at-least with an optional role</source>
        <translation>muss majority, exactly-one oder at-least mit optionalem role sein</translation>
    </message>
    <message>
        <source>can appear only once</source>
        <translation>darf nur einmal vorkommen</translation>
    </message>
    <message>
        <source>must have at least one rule</source>
        <translation>muss mindestens eine Regel enthalten</translation>
    </message>
    <message>
        <source>must have a group in parentheses</source>
        <translation>muss eine Gruppe in Klammern enthalten</translation>
    </message>
    <message>
        <source>must have a group named %1</source>
        <translation>muss eine Gruppe namens %1 enthalten</translation>
    </message>
    <message>
        <source>must be between 1 s and 24 h</source>
        <translation>muss zwischen 1 s und 24 h liegen</translation>
    </message>
    <message>
        <source>missing; specify &quot;run&quot;, &quot;request&quot; or &quot;check&quot;</source>
        <translation>fehlt; geben Sie „run“, „request“ oder „check“ an</translation>
    </message>
    <message>
        <source>must be a command, in a check-only action of a system with ssh.hold</source>
        <translation>muss ein Befehl sein, in einer reinen Prüfaktion eines Systems mit ssh.hold</translation>
    </message>
    <message>
        <source>must be a command, because the action runs a command</source>
        <translation>muss ein Befehl sein, da die Aktion einen Befehl ausführt</translation>
    </message>
    <message>
        <source>must be true for an action that restarts something</source>
        <translation>muss bei einer Aktion, die etwas neu startet, true sein</translation>
    </message>
    <message>
        <source>cannot be &quot;service&quot; with &quot;observe&quot;, which does not report restarts</source>
        <translation>darf zusammen mit „observe“ nicht „service“ sein, da „observe“ keine Neustarts meldet</translation>
    </message>
    <message>
        <source>must be a plain file name, in an action that runs in a shell</source>
        <translation>muss ein einfacher Dateiname sein, in einer Aktion, die in einer Shell läuft</translation>
    </message>
    <message>
        <source>%1: system: must be &quot;%2&quot;, the ID of its definition</source>
        <translation>%1: system: muss „%2“ sein, die ID der Definition</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid system ID</source>
        <translation>„%1“ ist keine gültige System-ID</translation>
    </message>
    <message>
        <source>Use lowercase letters, digits and hyphens, starting with a letter. The IDs mss, cm and generic are reserved</source>
        <translation>Verwenden Sie Kleinbuchstaben, Ziffern und Bindestriche, beginnend mit einem Buchstaben. Die IDs mss, cm und generic sind reserviert</translation>
    </message>
    <message>
        <source>Edit the existing definition, or choose another ID</source>
        <translation>Bearbeiten Sie die vorhandene Definition oder wählen Sie eine andere ID</translation>
    </message>
    <message>
        <source>The jq program of the system definition failed: %1</source>
        <translation>Das jq-Programm der Systemdefinition ist fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>it did not finish within %1</source>
        <translation>es wurde nicht innerhalb von %1 beendet</translation>
    </message>
    <message>
        <source>it produced no output; a filter such as capture or select found no match</source>
        <translation>es hat nichts ausgegeben; ein Filter wie capture oder select fand keinen Treffer</translation>
    </message>
    <message>
        <source>it must produce exactly one object</source>
        <translation>es muss genau ein Objekt ausgeben</translation>
    </message>
    <message>
        <source>it ran out of memory or crashed</source>
        <translation>der Arbeitsspeicher hat nicht ausgereicht, oder es ist abgestürzt</translation>
    </message>
    <message>
        <source>quorate-helper is missing from the program folder; reinstall Quorate</source>
        <translation>quorate-helper fehlt im Programmordner; installieren Sie Quorate neu</translation>
    </message>
    <message>
        <source>its output is too large</source>
        <translation>seine Ausgabe ist zu groß</translation>
    </message>
    <message>
        <source>must map each name to a string, and names must match %1</source>
        <translation>muss jedem Namen eine Zeichenfolge zuordnen, und die Namen müssen zu %1 passen</translation>
    </message>
    <message>
        <source>cannot be combined with &quot;poll&quot;</source>
        <translation>kann nicht mit „poll“ kombiniert werden</translation>
    </message>
    <message>
        <source>must start with /, http://, https:// or a variable, and contain no spaces</source>
        <translation>muss mit /, http://, https:// oder einer Variablen beginnen und darf keine Leerzeichen enthalten</translation>
    </message>
    <message>
        <source>repeats the request, so it requires GET or HEAD and cannot be combined with &quot;expect&quot;</source>
        <translation>wiederholt die Anfrage, erfordert daher GET oder HEAD und kann nicht mit „expect“ kombiniert werden</translation>
    </message>
    <message>
        <source>requires &quot;until&quot;</source>
        <translation>erfordert „until“</translation>
    </message>
    <message>
        <source>requires &quot;save&quot;</source>
        <translation>erfordert „save“</translation>
    </message>
    <message>
        <source>must be a plain file name, in a request without &quot;until&quot; or &quot;pages&quot;</source>
        <translation>muss ein einfacher Dateiname sein, in einer Anfrage ohne „until“ und „pages“</translation>
    </message>
    <message>
        <source>specify either &quot;request&quot; or a list of &quot;requests&quot;</source>
        <translation>geben Sie entweder „request“ oder eine Liste „requests“ an</translation>
    </message>
    <message>
        <source>The setting &quot;%1&quot; is a secret</source>
        <translation>Die Einstellung „%1“ ist ein Geheimnis</translation>
    </message>
    <message>
        <source>Enter it as a secret, so that it is stored in the keychain</source>
        <translation>Geben Sie sie als Geheimnis ein, damit sie im Schlüsselbund gespeichert wird</translation>
    </message>
    <message>
        <source>The system %1 has no setting &quot;%2&quot;</source>
        <translation>Das System %1 hat keine Einstellung „%2“</translation>
    </message>
    <message>
        <source>Connect without this setting</source>
        <translation>Verbinden Sie sich ohne diese Einstellung</translation>
    </message>
    <message>
        <source>The setting &quot;%1&quot; is longer than %2 characters</source>
        <translation>Die Einstellung „%1“ ist länger als %2 Zeichen</translation>
    </message>
    <message numerus="yes">
        <source>%n days</source>
        <comment>%n day</comment>
        <translation>
            <numerusform>%n Tag</numerusform>
            <numerusform>%n Tage</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 to %2 (%n days)</source>
        <comment>%1 to %2 (%n day)</comment>
        <translation>
            <numerusform>%1 bis %2 (%n Tag)</numerusform>
            <numerusform>%1 bis %2 (%n Tage)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n intermediates</source>
        <comment>%n intermediate</comment>
        <translation>
            <numerusform>%n Zwischenzertifikat</numerusform>
            <numerusform>%n Zwischenzertifikate</numerusform>
        </translation>
    </message>
    <message>
        <source>details unknown</source>
        <translation>Details unbekannt</translation>
    </message>
    <message>
        <source>self-signed, expires %1</source>
        <translation>selbstsigniert, gültig bis %1</translation>
    </message>
    <message>
        <source>issued by %1, expires %2</source>
        <translation>ausgestellt von %1, gültig bis %2</translation>
    </message>
    <message>
        <source>Restore the previous certificate (%1)?</source>
        <translation>Vorheriges Zertifikat (%1) wiederherstellen?</translation>
    </message>
    <message numerus="yes">
        <source>Restore the previous certificate (%1) on all %n endpoints?</source>
        <comment>Restore the previous certificate (%1) on %n endpoint?</comment>
        <translation>
            <numerusform>Vorheriges Zertifikat (%1) auf %n Endpunkt wiederherstellen?</numerusform>
            <numerusform>Vorheriges Zertifikat (%1) auf allen %n Endpunkten wiederherstellen?</numerusform>
        </translation>
    </message>
    <message>
        <source>This certificate will be installed:</source>
        <translation>Dieses Zertifikat wird installiert:</translation>
    </message>
    <message numerus="yes">
        <source>This certificate will be installed on %n endpoints:</source>
        <comment>This certificate will be installed on %n endpoint:</comment>
        <translation>
            <numerusform>Dieses Zertifikat wird auf %n Endpunkt installiert:</numerusform>
            <numerusform>Dieses Zertifikat wird auf %n Endpunkten installiert:</numerusform>
        </translation>
    </message>
    <message>
        <source>The server also has a second certificate: %1</source>
        <translation>Der Server hat außerdem ein zweites Zertifikat: %1</translation>
    </message>
    <message>
        <source>Add the endpoint to the certificate list to check both</source>
        <translation>Nehmen Sie den Endpunkt in die Zertifikatsliste auf, um beide zu prüfen</translation>
    </message>
    <message numerus="yes">
        <source>Trust is missing for %1 of %n server pairs.</source>
        <comment>Trust is missing for %1 of %n server pair.</comment>
        <translation>
            <numerusform>Bei %1 von %n Serverpaar fehlt das Vertrauen.</numerusform>
            <numerusform>Bei %1 von %n Serverpaaren fehlt das Vertrauen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Trust is unknown for %1 of %n server pairs.</source>
        <comment>Trust is unknown for %1 of %n server pair.</comment>
        <translation>
            <numerusform>Bei %1 von %n Serverpaar ist das Vertrauen unbekannt.</numerusform>
            <numerusform>Bei %1 von %n Serverpaaren ist das Vertrauen unbekannt.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n certificates were saved to %1.</source>
        <comment>%n certificate was saved to %1.</comment>
        <translation>
            <numerusform>%n Zertifikat wurde in %1 gespeichert.</numerusform>
            <numerusform>%n Zertifikate wurden in %1 gespeichert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Degraded %n times, for less than a second in total.</source>
        <comment>Degraded once, for less than a second.</comment>
        <translation>
            <numerusform>Einmal beeinträchtigt, für weniger als eine Sekunde.</numerusform>
            <numerusform>%n-mal beeinträchtigt, insgesamt weniger als eine Sekunde.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Degraded %n times, for %1 in total.</source>
        <comment>Degraded once, for %1.</comment>
        <translation>
            <numerusform>Einmal beeinträchtigt, für %1.</numerusform>
            <numerusform>%n-mal beeinträchtigt, insgesamt %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>No node of the practice cluster has reported its version yet</source>
        <translation>Noch kein Knoten des Übungsclusters hat seine Version gemeldet</translation>
    </message>
    <message>
        <source>Make sure that the practice cluster is running, then try again</source>
        <translation>Stellen Sie sicher, dass der Übungscluster läuft, und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>The practice cluster reported an error: %1</source>
        <translation>Der Übungscluster hat einen Fehler gemeldet: %1</translation>
    </message>
    <message>
        <source>Its logs are in %1</source>
        <translation>Seine Protokolle finden Sie in %1</translation>
    </message>
    <message>
        <source>Some hosts did not respond</source>
        <translation>Einige Hosts haben nicht geantwortet</translation>
    </message>
    <message>
        <source>The connection succeeded, but no cluster was found</source>
        <translation>Die Verbindung wurde hergestellt, aber es wurde kein Cluster gefunden</translation>
    </message>
    <message>
        <source>You declined to enter a secret</source>
        <translation>Sie haben die Eingabe eines geheimen Werts abgelehnt</translation>
    </message>
    <message>
        <source>You declined a prompt while signing in to %1</source>
        <translation>Sie haben bei der Anmeldung bei %1 eine Abfrage abgelehnt</translation>
    </message>
    <message>
        <source>Reconnect to see the prompt again</source>
        <translation>Verbinden Sie sich erneut, um die Abfrage wieder anzuzeigen</translation>
    </message>
    <message numerus="yes">
        <source>%n days ago</source>
        <comment>%n day ago</comment>
        <translation>
            <numerusform>vor %n Tag</numerusform>
            <numerusform>vor %n Tagen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>in %n days</source>
        <comment>in %n day</comment>
        <translation>
            <numerusform>in %n Tag</numerusform>
            <numerusform>in %n Tagen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Degraded (tolerates %n failures)</source>
        <comment>Degraded (tolerates %n failure)</comment>
        <translation>
            <numerusform>Beeinträchtigt (toleriert %n Ausfall)</numerusform>
            <numerusform>Beeinträchtigt (toleriert %n Ausfälle)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Healthy (tolerates %n failures)</source>
        <comment>Healthy (tolerates %n failure)</comment>
        <translation>
            <numerusform>Intakt (toleriert %n Ausfall)</numerusform>
            <numerusform>Intakt (toleriert %n Ausfälle)</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clusters violate an availability rule</source>
        <comment>%n cluster violates an availability rule</comment>
        <translation>
            <numerusform>%n Cluster verletzt eine Verfügbarkeitsregel</numerusform>
            <numerusform>%n Cluster verletzen eine Verfügbarkeitsregel</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clusters have lost quorum</source>
        <comment>%n cluster has lost quorum</comment>
        <translation>
            <numerusform>%n Cluster hat das Quorum verloren</numerusform>
            <numerusform>%n Cluster haben das Quorum verloren</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The state of %n clusters is unknown</source>
        <comment>The state of %n cluster is unknown</comment>
        <translation>
            <numerusform>Bei %n Cluster ist der Zustand unbekannt</numerusform>
            <numerusform>Bei %n Clustern ist der Zustand unbekannt</numerusform>
        </translation>
    </message>
    <message>
        <source>All availability rules are met</source>
        <translation>Alle Verfügbarkeitsregeln sind erfüllt</translation>
    </message>
    <message>
        <source>All clusters have quorum</source>
        <translation>Alle Cluster haben das Quorum</translation>
    </message>
    <message numerus="yes">
        <source>%n items need attention</source>
        <comment>%n item needs attention</comment>
        <translation>
            <numerusform>%n Problem erfordert Ihre Aufmerksamkeit</numerusform>
            <numerusform>%n Probleme erfordern Ihre Aufmerksamkeit</numerusform>
        </translation>
    </message>
    <message>
        <source>No actions are pending</source>
        <translation>Keine offenen Aktionen</translation>
    </message>
    <message>
        <source>Nothing needs attention</source>
        <translation>Kein Handlungsbedarf</translation>
    </message>
    <message numerus="yes">
        <source>%n clusters are at risk</source>
        <comment>%n cluster is at risk</comment>
        <translation>
            <numerusform>%n Cluster ist gefährdet</numerusform>
            <numerusform>%n Cluster sind gefährdet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n clusters</source>
        <comment>%n cluster</comment>
        <translation>
            <numerusform>%n Cluster</numerusform>
            <numerusform>%n Cluster</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <comment>%n node</comment>
        <translation>
            <numerusform>%n Knoten</numerusform>
            <numerusform>%n Knoten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows can be imported</source>
        <comment>%n row can be imported</comment>
        <translation>
            <numerusform>%n Zeile kann importiert werden</numerusform>
            <numerusform>%n Zeilen können importiert werden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n rows will be rejected</source>
        <comment>%n row will be rejected</comment>
        <translation>
            <numerusform>%n Zeile wird verworfen</numerusform>
            <numerusform>%n Zeilen werden verworfen</numerusform>
        </translation>
    </message>
    <message>
        <source>The preview covers only the first %1 rows</source>
        <translation>Die Vorschau umfasst nur die ersten %1 Zeilen</translation>
    </message>
    <message>
        <source>The table has more than a million rows, which is too many to export</source>
        <translation>Die Tabelle hat mehr als eine Million Zeilen und ist damit zu groß für den Export</translation>
    </message>
    <message>
        <source>Select a shorter period or add a filter</source>
        <translation>Wählen Sie einen kürzeren Zeitraum, oder setzen Sie einen Filter</translation>
    </message>
    <message numerus="yes">
        <source>%n rows were rejected.</source>
        <comment>%n row was rejected.</comment>
        <translation>
            <numerusform>%n Zeile wurde verworfen.</numerusform>
            <numerusform>%n Zeilen wurden verworfen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n days…</source>
        <comment>%n day…</comment>
        <translation>
            <numerusform>%n Tag…</numerusform>
            <numerusform>%n Tage…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Keep detailed records for %n days</source>
        <comment>Keep detailed records for %n day</comment>
        <translation>
            <numerusform>Detaildaten %n Tag lang aufbewahren</numerusform>
            <numerusform>Detaildaten %n Tage lang aufbewahren</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Gave up after %n attempts</source>
        <comment>Gave up after %n attempt</comment>
        <translation>
            <numerusform>Nach %n Versuch aufgegeben</numerusform>
            <numerusform>Nach %n Versuchen aufgegeben</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n records were added</source>
        <comment>%n record was added</comment>
        <translation>
            <numerusform>%n Datensatz wurde hinzugefügt</numerusform>
            <numerusform>%n Datensätze wurden hinzugefügt</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n records were already stored</source>
        <comment>%n record was already stored</comment>
        <translation>
            <numerusform>%n Datensatz war bereits gespeichert</numerusform>
            <numerusform>%n Datensätze waren bereits gespeichert</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n open sessions have now ended</source>
        <comment>%n open session has now ended</comment>
        <translation>
            <numerusform>%n offene Sitzung ist jetzt beendet</numerusform>
            <numerusform>%n offene Sitzungen sind jetzt beendet</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n records are older than the retention period and were skipped</source>
        <comment>%n record is older than the retention period and was skipped</comment>
        <translation>
            <numerusform>%n Datensatz ist älter als die Aufbewahrungsdauer und wurde übersprungen</numerusform>
            <numerusform>%n Datensätze sind älter als die Aufbewahrungsdauer und wurden übersprungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Actual denials with a limit of %1: %2</source>
        <translation>Tatsächliche Ablehnungen bei einem Limit von %1: %2</translation>
    </message>
    <message>
        <source>Actual denials: %1</source>
        <translation>Tatsächliche Ablehnungen: %1</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message numerus="yes">
        <source>Will be installed on %n nodes.</source>
        <comment>Will be installed on %n node.</comment>
        <translation>
            <numerusform>Wird auf %n Knoten installiert.</numerusform>
            <numerusform>Wird auf %n Knoten installiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more differences</source>
        <comment>%n more difference</comment>
        <translation>
            <numerusform>%n weiterer Unterschied</numerusform>
            <numerusform>%n weitere Unterschiede</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: failed</source>
        <translation>%1: fehlgeschlagen</translation>
    </message>
    <message>
        <source>Make %1 the primary</source>
        <translation>%1 zum Primärserver machen</translation>
    </message>
    <message numerus="yes">
        <source>All clusters · %n issues</source>
        <comment>All clusters · %n issue</comment>
        <translation>
            <numerusform>Alle Cluster · %n Problem</numerusform>
            <numerusform>Alle Cluster · %n Probleme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more issues need attention</source>
        <comment>%n more issue needs attention</comment>
        <translation>
            <numerusform>Bei %n weiteren Problem besteht Handlungsbedarf</numerusform>
            <numerusform>Bei %n weiteren Problemen besteht Handlungsbedarf</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Connected to %1 of %n nodes</source>
        <comment>Connected to %1 of %n node</comment>
        <translation>
            <numerusform>Mit %1 von %n Knoten verbunden</numerusform>
            <numerusform>Mit %1 von %n Knoten verbunden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n practice clusters are still running</source>
        <comment>A practice cluster is still running</comment>
        <translation>
            <numerusform>Ein Übungscluster läuft noch</numerusform>
            <numerusform>%n Übungscluster laufen noch</numerusform>
        </translation>
    </message>
    <message>
        <source>Until then, %1 may stay drained and serve no users.</source>
        <translation>Bis dahin möglicherweise geleert und für Benutzer nicht verfügbar: %1.</translation>
    </message>
    <message numerus="yes">
        <source>Start downgrade of %n nodes</source>
        <comment>Start downgrade of %n node</comment>
        <translation>
            <numerusform>Downgrade von %n Knoten starten</numerusform>
            <numerusform>Downgrade von %n Knoten starten</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Start upgrade of %n nodes</source>
        <comment>Start upgrade of %n node</comment>
        <translation>
            <numerusform>Upgrade von %n Knoten starten</numerusform>
            <numerusform>Upgrade von %n Knoten starten</numerusform>
        </translation>
    </message>
    <message>
        <source>No blocking problems were found</source>
        <translation>Es wurden keine blockierenden Probleme gefunden</translation>
    </message>
    <message numerus="yes">
        <source>%n problems must be fixed first</source>
        <comment>%n problem must be fixed first</comment>
        <translation>
            <numerusform>%n Problem muss zuerst behoben werden</numerusform>
            <numerusform>%n Probleme müssen zuerst behoben werden</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>There are %n warnings</source>
        <comment>There is %n warning</comment>
        <translation>
            <numerusform>Es gibt %n Warnung</numerusform>
            <numerusform>Es gibt %n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>The package will be staged on the last page</source>
        <translation>Das Paket wird auf der letzten Seite bereitgestellt</translation>
    </message>
    <message>
        <source>Unknown option %1</source>
        <translation>Unbekannte Option %1</translation>
    </message>
    <message>
        <source>%1 needs %2</source>
        <translation>%1 benötigt %2</translation>
    </message>
    <message>
        <source>%1 takes no value</source>
        <translation>%1 erwartet keinen Wert</translation>
    </message>
    <message>
        <source>See quoratectl --help</source>
        <translation>Siehe quoratectl --help</translation>
    </message>
    <message>
        <source>the cluster to use: a cluster file, or a connected cluster</source>
        <translation>der zu verwendende Cluster: eine Clusterdatei oder ein verbundener Cluster</translation>
    </message>
    <message>
        <source>folder for the store, backups and custom procedures (default: your data folder)</source>
        <translation>Ordner für Datenbank, Sicherungen und eigene Verfahren (Standard: Ihr Datenordner)</translation>
    </message>
    <message>
        <source>print JSON (docs/guide/command-line.md)</source>
        <translation>JSON ausgeben (docs/guide/command-line.md)</translation>
    </message>
    <message>
        <source>do not use colours</source>
        <translation>keine Farben verwenden</translation>
    </message>
    <message>
        <source>log more detail, and copy the log to standard error</source>
        <translation>ausführlicher protokollieren und das Protokoll auch auf die Standardfehlerausgabe schreiben</translation>
    </message>
    <message>
        <source>show help</source>
        <translation>Hilfe anzeigen</translation>
    </message>
    <message>
        <source>the user name for signing in to the nodes</source>
        <translation>der Benutzername für die Anmeldung an den Knoten</translation>
    </message>
    <message>
        <source>read the password from the first line of standard input</source>
        <translation>das Passwort aus der ersten Zeile der Standardeingabe lesen</translation>
    </message>
    <message>
        <source>trust this certificate from now on (may be repeated)</source>
        <translation>diesem Zertifikat ab jetzt vertrauen (wiederholbar)</translation>
    </message>
    <message>
        <source>the namespace of the maintenance lease (default: the saved one, or the context&apos;s)</source>
        <translation>der Namespace der Wartungssperre (Standard: der gespeicherte oder der des Kontexts)</translation>
    </message>
    <message>
        <source>read a secret setting of the system definition from this file (may be repeated)</source>
        <translation>eine geheime Einstellung der Systemdefinition aus dieser Datei lesen (wiederholbar)</translation>
    </message>
    <message>
        <source>show the commands of a new or changed system definition, and accept them</source>
        <translation>die Befehle einer neuen oder geänderten Systemdefinition zeigen und akzeptieren</translation>
    </message>
    <message>
        <source>The output would overwrite the input file %1</source>
        <translation>Die Ausgabe würde die Eingabedatei %1 überschreiben</translation>
    </message>
    <message>
        <source>Choose a different file name for %1</source>
        <translation>Wählen Sie für %1 einen anderen Dateinamen</translation>
    </message>
    <message>
        <source>Two outputs would be written to %1</source>
        <translation>Zwei Ausgaben würden in %1 geschrieben</translation>
    </message>
    <message>
        <source>Unknown command &quot;%1&quot;</source>
        <translation>Unbekannter Befehl „%1“</translation>
    </message>
    <message>
        <source>%1 has no option %2</source>
        <translation>%1 hat keine Option %2</translation>
    </message>
    <message>
        <source>%1 takes no more arguments</source>
        <translation>%1 erwartet keine weiteren Argumente</translation>
    </message>
    <message>
        <source>write to this file; &quot;-&quot; is standard output</source>
        <translation>in diese Datei schreiben; „-“ ist die Standardausgabe</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>Auf diesem Computer</translation>
    </message>
    <message>
        <source>On the node only</source>
        <translation>Nur auf dem Knoten</translation>
    </message>
    <message>
        <source>Incomplete on this computer</source>
        <translation>Unvollständig auf diesem Computer</translation>
    </message>
    <message>
        <source>NODE</source>
        <translation>KNOTEN</translation>
    </message>
    <message>
        <source>BACKUP</source>
        <translation>SICHERUNG</translation>
    </message>
    <message>
        <source>AGE</source>
        <translation>ALTER</translation>
    </message>
    <message>
        <source>VERSION</source>
        <translation>VERSION</translation>
    </message>
    <message>
        <source>SIZE</source>
        <translation>GRÖSSE</translation>
    </message>
    <message>
        <source>LOCATION</source>
        <translation>SPEICHERORT</translation>
    </message>
    <message>
        <source>No matching node is responding</source>
        <translation>Kein passender Knoten antwortet</translation>
    </message>
    <message>
        <source>Run &quot;quoratectl nodes&quot; to see the nodes</source>
        <translation>Mit „quoratectl nodes“ zeigen Sie die Knoten an</translation>
    </message>
    <message>
        <source>--keep must be a number of at least 1</source>
        <translation>--keep muss eine Zahl ab 1 sein</translation>
    </message>
    <message>
        <source>the folder that backups are downloaded to</source>
        <translation>der Ordner, in den Sicherungen heruntergeladen werden</translation>
    </message>
    <message>
        <source>List backups with their node, age and location</source>
        <translation>Sicherungen mit Knoten, Alter und Speicherort auflisten</translation>
    </message>
    <message>
        <source>Create a backup, and download it with its key</source>
        <translation>Eine Sicherung erstellen und mit ihrem Schlüssel herunterladen</translation>
    </message>
    <message>
        <source>Remove old backups from the nodes; downloaded copies are not deleted</source>
        <translation>Alte Sicherungen von den Knoten entfernen; heruntergeladene Kopien bleiben erhalten</translation>
    </message>
    <message>
        <source>how many backups to keep on each node (default 3)</source>
        <translation>Anzahl der Sicherungen, die je Knoten erhalten bleiben (Standard: 3)</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Days</source>
        <translation>Tage</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>The list contains no endpoints</source>
        <translation>Die Liste enthält keine Endpunkte</translation>
    </message>
    <message>
        <source>Enter one HOST:PORT or URL per line</source>
        <translation>Geben Sie pro Zeile HOST:PORT oder eine URL an</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>Standard output is already used by --json</source>
        <translation>Die Standardausgabe wird bereits von --json verwendet</translation>
    </message>
    <message>
        <source>Specify a file instead of &quot;-&quot;</source>
        <translation>Geben Sie statt „-“ eine Datei an</translation>
    </message>
    <message numerus="yes">
        <source>&quot;%1&quot; matches %n of the added CAs</source>
        <comment>&quot;%1&quot; matches %n of the added CAs</comment>
        <translation>
            <numerusform>„%1“ passt auf %n der hinzugefügten CAs</numerusform>
            <numerusform>„%1“ passt auf %n der hinzugefügten CAs</numerusform>
        </translation>
    </message>
    <message>
        <source>Specify the SHA-256 fingerprint of the CA to remove</source>
        <translation>Geben Sie den SHA-256-Fingerabdruck der zu entfernenden CA an</translation>
    </message>
    <message>
        <source>No CAs have been added</source>
        <translation>Es wurden keine CAs hinzugefügt</translation>
    </message>
    <message>
        <source>List the certificates of all endpoints, earliest expiry first</source>
        <translation>Zertifikate aller Endpunkte auflisten, nach Ablaufdatum sortiert</translation>
    </message>
    <message>
        <source>check this endpoint (repeatable); URLs such as postgresql://HOST also work</source>
        <translation>diesen Endpunkt prüfen (mehrfach möglich); auch URLs wie postgresql://HOST sind zulässig</translation>
    </message>
    <message>
        <source>check the endpoints listed in FILE, one per line</source>
        <translation>die in FILE aufgeführten Endpunkte prüfen, einer pro Zeile</translation>
    </message>
    <message>
        <source>export expiry dates as iCalendar; &quot;-&quot; is standard output</source>
        <translation>Ablaufdaten als iCalendar exportieren; „-“ steht für die Standardausgabe</translation>
    </message>
    <message>
        <source>export the list as CSV; &quot;-&quot; is standard output</source>
        <translation>Liste als CSV exportieren; „-“ steht für die Standardausgabe</translation>
    </message>
    <message>
        <source>Add or list the CAs that certificate checks trust in addition to the system CAs</source>
        <translation>CAs hinzufügen oder auflisten, denen Zertifikatsprüfungen zusätzlich zu den System-CAs vertrauen</translation>
    </message>
    <message>
        <source>remove the CA with this name or SHA-256 fingerprint</source>
        <translation>die CA mit diesem Namen oder SHA-256-Fingerabdruck entfernen</translation>
    </message>
    <message>
        <source>Standard input cannot be read</source>
        <translation>Die Standardeingabe ist nicht lesbar</translation>
    </message>
    <message>
        <source>Standard input is already used for the password</source>
        <translation>Die Standardeingabe wird bereits für das Passwort verwendet</translation>
    </message>
    <message>
        <source>Save the certificates to a file first</source>
        <translation>Speichern Sie die Zertifikate zuerst in einer Datei</translation>
    </message>
    <message>
        <source>Private key (%1) for %2</source>
        <translation>Privater Schlüssel (%1) für %2</translation>
    </message>
    <message>
        <source>Private key (%1) without a matching certificate</source>
        <translation>Privater Schlüssel (%1) ohne passendes Zertifikat</translation>
    </message>
    <message>
        <source>No certificates were found in: %1</source>
        <translation>Keine Zertifikate gefunden in: %1</translation>
    </message>
    <message>
        <source>Served by %1 (%2, client certificate requested):</source>
        <translation>Ausgeliefert von %1 (%2, Clientzertifikat angefordert):</translation>
    </message>
    <message>
        <source>Served by %1 (%2):</source>
        <translation>Ausgeliefert von %1 (%2):</translation>
    </message>
    <message>
        <source>Root CA on this computer: %1</source>
        <translation>Root-CA auf diesem Computer: %1</translation>
    </message>
    <message>
        <source>--host is empty</source>
        <translation>--host ist leer</translation>
    </message>
    <message>
        <source>Specify a host, or omit --host</source>
        <translation>Geben Sie einen Host an oder lassen Sie --host weg</translation>
    </message>
    <message>
        <source>%1, expires %2, issued by %3</source>
        <translation>%1, gültig bis %2, ausgestellt von %3</translation>
    </message>
    <message>
        <source>Show certificates and their expiry dates; &quot;-&quot; is standard input</source>
        <translation>Zertifikate und ihre Ablaufdaten anzeigen; „-“ steht für die Standardeingabe</translation>
    </message>
    <message>
        <source>Verify that clients would trust a server certificate, and explain any problems</source>
        <translation>Prüfen, ob Clients einem Serverzertifikat vertrauen würden, und Probleme erläutern</translation>
    </message>
    <message>
        <source>the name or address that clients connect to</source>
        <translation>der Name oder die Adresse, mit der Clients sich verbinden</translation>
    </message>
    <message>
        <source>also trust the CAs in FILE (repeatable)</source>
        <translation>zusätzlich den CAs in FILE vertrauen (mehrfach möglich)</translation>
    </message>
    <message>
        <source>verify as of this time (default: now)</source>
        <translation>zu diesem Zeitpunkt prüfen (Standard: jetzt)</translation>
    </message>
    <message numerus="yes">
        <source>%1 to %2 (%n days left)</source>
        <comment>%1 to %2 (%n day left)</comment>
        <translation>
            <numerusform>%1 bis %2 (noch %n Tag)</numerusform>
            <numerusform>%1 bis %2 (noch %n Tage)</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 to %2 (expired)</source>
        <translation>%1 bis %2 (abgelaufen)</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>Inhaber</translation>
    </message>
    <message>
        <source>Issuer</source>
        <translation>Aussteller</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>Namen</translation>
    </message>
    <message>
        <source>%1, signed with %2</source>
        <translation>%1, signiert mit %2</translation>
    </message>
    <message>
        <source>--days requires a number of days</source>
        <translation>--days erfordert eine Anzahl von Tagen</translation>
    </message>
    <message>
        <source>exit with 1 if a certificate expires within N days</source>
        <translation>mit Exitcode 1 beenden, wenn ein Zertifikat innerhalb von N Tagen abläuft</translation>
    </message>
    <message>
        <source>same as --cluster</source>
        <translation>wie --cluster</translation>
    </message>
    <message>
        <source>the certificate to use if the cluster has several: NAMESPACE/SECRET</source>
        <translation>das zu verwendende Zertifikat, wenn der Cluster mehrere hat: NAMESPACE/SECRET</translation>
    </message>
    <message>
        <source>read the key&apos;s password from FILE, which must be readable only by its owner</source>
        <translation>Passwort des Schlüssels aus FILE lesen; die Datei darf nur für ihren Besitzer lesbar sein</translation>
    </message>
    <message>
        <source>%1: refused. Nothing was sent.</source>
        <translation>%1: abgelehnt. Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>This cluster is treated as production</source>
        <translation>Dieser Cluster gilt als Produktivsystem</translation>
    </message>
    <message>
        <source>Confirm with --confirm %1</source>
        <translation>Bestätigen Sie mit --confirm %1</translation>
    </message>
    <message>
        <source>Cannot ask for confirmation without a terminal</source>
        <translation>Ohne Terminal kann keine Bestätigung abgefragt werden</translation>
    </message>
    <message>
        <source>Add --yes to confirm</source>
        <translation>Bestätigen Sie mit --yes</translation>
    </message>
    <message>
        <source>%1? Type yes to continue:</source>
        <translation>%1? Geben Sie yes ein, um fortzufahren:</translation>
    </message>
    <message>
        <source>Nothing was sent.</source>
        <translation>Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>  Step %1 of %2  %3: %4</source>
        <translation>  Schritt %1 von %2  %3: %4</translation>
    </message>
    <message>
        <source>do not ask for confirmation</source>
        <translation>keine Bestätigung abfragen</translation>
    </message>
    <message>
        <source>the name of the node or cluster, to confirm a destructive action in production</source>
        <translation>der Name des Knotens oder Clusters, um eine destruktive Aktion im Produktivbetrieb zu bestätigen</translation>
    </message>
    <message>
        <source>check the change without making it</source>
        <translation>die Änderung prüfen, ohne sie auszuführen</translation>
    </message>
    <message>
        <source>No clusters are connected yet. To connect to one, run: quoratectl connect FILE</source>
        <translation>Es ist noch kein Cluster verbunden. So verbinden Sie einen: quoratectl connect FILE</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>NAME</source>
        <translation>NAME</translation>
    </message>
    <message>
        <source>SYSTEM</source>
        <translation>SYSTEM</translation>
    </message>
    <message>
        <source>ENVIRONMENT</source>
        <translation>UMGEBUNG</translation>
    </message>
    <message>
        <source>NODES</source>
        <translation>KNOTEN</translation>
    </message>
    <message>
        <source>USER</source>
        <translation>BENUTZER</translation>
    </message>
    <message>
        <source>There is no cluster named &quot;%1&quot;</source>
        <translation>Es gibt keinen Cluster namens „%1“</translation>
    </message>
    <message>
        <source>Expected on or off, not &quot;%1&quot;</source>
        <translation>Erwartet wird on oder off, nicht „%1“</translation>
    </message>
    <message>
        <source>%1 is read-only</source>
        <translation>%1 ist schreibgeschützt</translation>
    </message>
    <message>
        <source>Changes to %1 are allowed</source>
        <translation>Änderungen an %1 sind erlaubt</translation>
    </message>
    <message>
        <source>The active run will finish the current node, then pause.</source>
        <translation>Der aktive Lauf schließt den aktuellen Knoten ab und pausiert dann.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an environment</source>
        <translation>„%1“ ist keine Umgebung</translation>
    </message>
    <message>
        <source>Use production, staging, test or practice</source>
        <translation>Verwenden Sie production, staging, test oder practice</translation>
    </message>
    <message>
        <source>No environment is set for %1, so it is treated as production. To set one, run: quoratectl --cluster %2 cluster environment NAME</source>
        <translation>Für %1 ist keine Umgebung festgelegt, daher gilt der Cluster als Produktion. So legen Sie eine fest: quoratectl --cluster %2 cluster environment NAME</translation>
    </message>
    <message>
        <source>The maintenance lease of %1 is in the namespace %2. %3 has held it for %4</source>
        <translation>Die Wartungssperre von %1 befindet sich im Namespace %2. Gehalten von: %3, Dauer: %4</translation>
    </message>
    <message>
        <source>The maintenance lease of %1 is in the namespace %2. It is not held</source>
        <translation>Die Wartungssperre von %1 befindet sich im Namespace %2. Sie ist frei</translation>
    </message>
    <message>
        <source>Connected to %1 (%2)</source>
        <translation>Mit %1 verbunden (%2)</translation>
    </message>
    <message>
        <source>List the connected clusters</source>
        <translation>Verbundene Cluster auflisten</translation>
    </message>
    <message>
        <source>Remove a cluster from Quorate, with its trusted certificates and password</source>
        <translation>Einen Cluster samt vertrauenswürdigen Zertifikaten und Passwort aus Quorate entfernen</translation>
    </message>
    <message>
        <source>Connect to a cluster and save it. Specify a cluster file, a node address or, with --system, SSH hosts</source>
        <translation>Einen Cluster verbinden und speichern. Geben Sie eine Clusterdatei, eine Knotenadresse oder mit --system SSH-Hosts an</translation>
    </message>
    <message>
        <source>the environment: production, staging, test or practice</source>
        <translation>die Umgebung: production, staging, test oder practice</translation>
    </message>
    <message>
        <source>confirm that these are all the voters (see: cluster voters)</source>
        <translation>bestätigen, dass dies alle stimmberechtigten Knoten sind (siehe: cluster voters)</translation>
    </message>
    <message>
        <source>the system that the hosts run (see: system list)</source>
        <translation>das System, das auf den Hosts läuft (siehe: system list)</translation>
    </message>
    <message>
        <source>the cluster&apos;s name (default: the system and the first host)</source>
        <translation>der Name des Clusters (Standard: das System und der erste Host)</translation>
    </message>
    <message>
        <source>Block or allow changes to the cluster</source>
        <translation>Änderungen am Cluster sperren oder erlauben</translation>
    </message>
    <message>
        <source>Show or set the cluster&apos;s environment: production, staging, test or practice</source>
        <translation>Umgebung des Clusters anzeigen oder festlegen: production, staging, test oder practice</translation>
    </message>
    <message>
        <source>Show the namespace and holder of the maintenance lease, or change the namespace</source>
        <translation>Namespace und Inhaber der Wartungssperre anzeigen oder den Namespace ändern</translation>
    </message>
    <message>
        <source>ok</source>
        <translation>ok</translation>
    </message>
    <message>
        <source>FAILED</source>
        <translation>FEHLER</translation>
    </message>
    <message>
        <source>  cluster      %1</source>
        <translation>  Cluster        %1</translation>
    </message>
    <message>
        <source>  run          %1, %2</source>
        <translation>  Lauf           %1, %2</translation>
    </message>
    <message>
        <source>  plan         %1</source>
        <translation>  Plan           %1</translation>
    </message>
    <message>
        <source>  created      %1 by %2, %3</source>
        <translation>  erstellt       %1 von %2, %3</translation>
    </message>
    <message>
        <source>  signed by    %1</source>
        <translation>  signiert von   %1</translation>
    </message>
    <message>
        <source>  fingerprint  %1</source>
        <translation>  Fingerabdruck  %1</translation>
    </message>
    <message>
        <source>Verify a run&apos;s evidence archive offline</source>
        <translation>Das Nachweisarchiv eines Laufs offline prüfen</translation>
    </message>
    <message>
        <source>Covers</source>
        <translation>Abgedeckt</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>Fehlt</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Current issuer</source>
        <translation>Aktueller Aussteller</translation>
    </message>
    <message>
        <source>With the new certificate</source>
        <translation>Mit dem neuen Zertifikat</translation>
    </message>
    <message>
        <source>Used by %1</source>
        <translation>Verwendet von %1</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Still serves a different certificate</source>
        <translation>Liefert noch ein anderes Zertifikat aus</translation>
    </message>
    <message>
        <source>On this product, the certificate must be installed manually</source>
        <translation>Bei diesem Produkt muss das Zertifikat manuell installiert werden</translation>
    </message>
    <message>
        <source>Waiting until all endpoints serve the new certificate</source>
        <translation>Warten, bis alle Endpunkte das neue Zertifikat ausliefern</translation>
    </message>
    <message numerus="yes">
        <source>Active on %1 of %n endpoints</source>
        <comment>Active on %1 of %n endpoint</comment>
        <translation>
            <numerusform>Aktiv auf %1 von %n Endpunkt</numerusform>
            <numerusform>Aktiv auf %1 von %n Endpunkten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 Type yes to continue:</source>
        <translation>%1 Geben Sie yes ein, um fortzufahren:</translation>
    </message>
    <message>
        <source>No changes were made.</source>
        <translation>Es wurden keine Änderungen vorgenommen.</translation>
    </message>
    <message numerus="yes">
        <source>Install the certificate on %n endpoints?</source>
        <comment>Install the certificate on %n endpoint?</comment>
        <translation>
            <numerusform>Zertifikat auf %n Endpunkt installieren?</numerusform>
            <numerusform>Zertifikat auf %n Endpunkten installieren?</numerusform>
        </translation>
    </message>
    <message>
        <source>The rollback will install %1.</source>
        <translation>Beim Zurücksetzen wird %1 installiert.</translation>
    </message>
    <message>
        <source>Restore this certificate?</source>
        <translation>Dieses Zertifikat wiederherstellen?</translation>
    </message>
    <message>
        <source>back up the current certificate and key to DIR instead of the keychain</source>
        <translation>aktuelles Zertifikat samt Schlüssel in DIR statt im Schlüsselbund sichern</translation>
    </message>
    <message>
        <source>Dry run a certificate replacement: check names, endpoints and client trust</source>
        <translation>Probelauf für das Ersetzen eines Zertifikats: Namen, Endpunkte und Vertrauen der Clients prüfen</translation>
    </message>
    <message>
        <source>Replace a cluster&apos;s certificate and wait until all endpoints serve the new one</source>
        <translation>Zertifikat eines Clusters ersetzen und warten, bis alle Endpunkte das neue ausliefern</translation>
    </message>
    <message>
        <source>Restore the previous certificate</source>
        <translation>Vorheriges Zertifikat wiederherstellen</translation>
    </message>
    <message>
        <source>The process that controls run %1 did not respond, so the command was withdrawn</source>
        <translation>Der Prozess, der den Lauf %1 steuert, hat nicht reagiert. Der Befehl wurde zurückgezogen</translation>
    </message>
    <message>
        <source>Give the command in that process, or stop the process and try again</source>
        <translation>Geben Sie den Befehl in diesem Prozess, oder beenden Sie ihn und versuchen Sie es erneut</translation>
    </message>
    <message>
        <source>The command had no effect on run %1</source>
        <translation>Der Befehl hatte keine Wirkung auf den Lauf %1</translation>
    </message>
    <message>
        <source>Run quoratectl run show to see the available actions</source>
        <translation>quoratectl run show zeigt die verfügbaren Aktionen</translation>
    </message>
    <message>
        <source>To retry the step: quoratectl run retry %1</source>
        <translation>Schritt wiederholen: quoratectl run retry %1</translation>
    </message>
    <message>
        <source>To resume: quoratectl run resume %1</source>
        <translation>Fortsetzen: quoratectl run resume %1</translation>
    </message>
    <message>
        <source>If the step did complete: quoratectl run confirm %1</source>
        <translation>Falls der Schritt doch abgeschlossen wurde: quoratectl run confirm %1</translation>
    </message>
    <message>
        <source>Run %1 was interrupted. To resume: quoratectl run resume %1</source>
        <translation>Der Lauf %1 wurde unterbrochen. Fortsetzen: quoratectl run resume %1</translation>
    </message>
    <message>
        <source>The run will pause after the current step, once its node is back in service. Press Ctrl-C again to exit now; you can resume the run later.</source>
        <translation>Der Lauf hält nach dem aktuellen Schritt an, sobald dessen Knoten wieder in Betrieb ist. Mit erneutem Strg+C beenden Sie das Programm sofort; der Lauf lässt sich später fortsetzen.</translation>
    </message>
    <message>
        <source>The run cannot pause now (%1). Press Ctrl-C again to exit now; you can resume the run later.</source>
        <translation>Der Lauf kann jetzt nicht anhalten (%1). Mit erneutem Strg+C beenden Sie das Programm sofort; der Lauf lässt sich später fortsetzen.</translation>
    </message>
    <message>
        <source>The process that controls run %1 accepted the command: %2</source>
        <translation>Der Prozess, der den Lauf %1 steuert, hat den Befehl angenommen: %2</translation>
    </message>
    <message>
        <source>save the run&apos;s report in this folder when the run finishes</source>
        <translation>den Bericht nach dem Ende des Laufs in diesem Ordner speichern</translation>
    </message>
    <message>
        <source>it runs version %1</source>
        <translation>er läuft mit Version %1</translation>
    </message>
    <message>
        <source>it is the leader</source>
        <translation>er ist der Leader</translation>
    </message>
    <message>
        <source>its roles are %1</source>
        <translation>seine Rollen sind %1</translation>
    </message>
    <message>
        <source>Response %1</source>
        <translation>Antwort %1</translation>
    </message>
    <message>
        <source>Response %1: none received</source>
        <translation>Antwort %1: keine erhalten</translation>
    </message>
    <message>
        <source>Response %1: status %2</source>
        <translation>Antwort %1: Status %2</translation>
    </message>
    <message>
        <source>jq result</source>
        <translation>jq-Ergebnis</translation>
    </message>
    <message>
        <source>Verdict</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Active sessions: %1</source>
        <translation>Aktive Sitzungen: %1</translation>
    </message>
    <message>
        <source>Median poll time: %1 ms</source>
        <translation>Median der Abfragedauer: %1 ms</translation>
    </message>
    <message>
        <source>The active sessions cannot be read: %1</source>
        <translation>Die aktiven Sitzungen können nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>There is no node &quot;%1&quot;</source>
        <translation>Es gibt keinen Knoten „%1“</translation>
    </message>
    <message>
        <source>Run &quot;quoratectl member list&quot; to see the nodes</source>
        <translation>Mit „quoratectl member list“ zeigen Sie die Knoten an</translation>
    </message>
    <message>
        <source>To sync its products, run &quot;quoratectl member sync %1&quot;.</source>
        <translation>Mit „quoratectl member sync %1“ synchronisieren Sie seine Produkte.</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Voter</source>
        <translation>Stimmberechtigt</translation>
    </message>
    <message>
        <source>Not a member</source>
        <translation>Kein Mitglied</translation>
    </message>
    <message>
        <source>Learner: it does not vote yet</source>
        <translation>Learner: noch nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>Its products or version differ from the members&apos;</source>
        <translation>Produkte oder Version weichen von den Mitgliedern ab</translation>
    </message>
    <message>
        <source>ROLE</source>
        <translation>ROLLE</translation>
    </message>
    <message>
        <source>STATE</source>
        <translation>ZUSTAND</translation>
    </message>
    <message>
        <source>NOTE</source>
        <translation>HINWEIS</translation>
    </message>
    <message>
        <source>To add a node: %1</source>
        <translation>So fügen Sie einen Knoten hinzu: %1</translation>
    </message>
    <message>
        <source>There are no activation files to sync to %1</source>
        <translation>Für %1 sind keine Aktivierungsdateien zu synchronisieren</translation>
    </message>
    <message>
        <source>List the members and the nodes that are available to join</source>
        <translation>Mitglieder und zum Beitritt verfügbare Knoten auflisten</translation>
    </message>
    <message>
        <source>Add a node to the cluster; its own data is erased</source>
        <translation>Einen Knoten zum Cluster hinzufügen; seine eigenen Daten werden gelöscht</translation>
    </message>
    <message>
        <source>Give a node the members&apos; activation files, so that it can join</source>
        <translation>Die Aktivierungsdateien der Mitglieder auf einen Knoten übertragen, damit er beitreten kann</translation>
    </message>
    <message>
        <source>Remove a member, even if it is unreachable</source>
        <translation>Ein Mitglied entfernen, auch wenn es nicht erreichbar ist</translation>
    </message>
    <message>
        <source>Remove a member, then add another node</source>
        <translation>Ein Mitglied entfernen und danach einen anderen Knoten hinzufügen</translation>
    </message>
    <message>
        <source>--dates must be ymd, dmy or mdy</source>
        <translation>--dates muss ymd, dmy oder mdy sein</translation>
    </message>
    <message>
        <source>--column must have the form FIELD=COLUMN, for example start=Begin</source>
        <translation>--column erwartet das Format FELD=SPALTE, zum Beispiel start=Beginn</translation>
    </message>
    <message>
        <source>--date must be a date such as 2024-03-15</source>
        <translation>--date muss ein Datum wie 2024-03-15 sein</translation>
    </message>
    <message numerus="yes">
        <source>%n records added</source>
        <comment>%n record added</comment>
        <translation>
            <numerusform>%n Datensatz hinzugefügt</numerusform>
            <numerusform>%n Datensätze hinzugefügt</numerusform>
        </translation>
    </message>
    <message>
        <source>rows read: %1, already stored: %2, sessions ended: %3, rejected: %4</source>
        <translation>Zeilen gelesen: %1, bereits gespeichert: %2, Sitzungen beendet: %3, verworfen: %4</translation>
    </message>
    <message>
        <source>To change how a file is read, use --zone, --dates, --column or --encoding</source>
        <translation>Mit --zone, --dates, --column oder --encoding ändern Sie, wie eine Datei gelesen wird</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message numerus="yes">
        <source>%n more rows were rejected</source>
        <comment>%n more row was rejected</comment>
        <translation>
            <numerusform>%n weitere Zeile wurde verworfen</numerusform>
            <numerusform>%n weitere Zeilen wurden verworfen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 pools are named %2</source>
        <translation>%1 Pools haben den Namen %2</translation>
    </message>
    <message>
        <source>Specify one of them: %1</source>
        <translation>Geben Sie einen davon an: %1</translation>
    </message>
    <message>
        <source>Specify a pool and a number of licences of 1 or more with --licences</source>
        <translation>Geben Sie einen Pool und mit --licences eine Lizenzanzahl ab 1 an</translation>
    </message>
    <message>
        <source>Specify a number of days, or 0 to keep detailed records indefinitely</source>
        <translation>Geben Sie eine Anzahl von Tagen an, oder 0, um Detaildaten unbegrenzt aufzubewahren</translation>
    </message>
    <message numerus="yes">
        <source>Sessions and denials older than %n days would be permanently deleted, leaving only hourly totals</source>
        <comment>Sessions and denials older than %n day would be permanently deleted, leaving only hourly totals</comment>
        <translation>
            <numerusform>Sitzungen und Ablehnungen, die älter als %n Tag sind, würden endgültig gelöscht; es blieben nur Stundensummen</numerusform>
            <numerusform>Sitzungen und Ablehnungen, die älter als %n Tage sind, würden endgültig gelöscht; es blieben nur Stundensummen</numerusform>
        </translation>
    </message>
    <message>
        <source>Detailed records are kept indefinitely</source>
        <translation>Detaildaten werden unbegrenzt aufbewahrt</translation>
    </message>
    <message numerus="yes">
        <source>Detailed records are kept for %n days</source>
        <comment>Detailed records are kept for %n day</comment>
        <translation>
            <numerusform>Detaildaten werden %n Tag lang aufbewahrt</numerusform>
            <numerusform>Detaildaten werden %n Tage lang aufbewahrt</numerusform>
        </translation>
    </message>
    <message>
        <source>time zone for periods and for times without one, such as Europe/Berlin (default: this computer&apos;s)</source>
        <translation>Zeitzone für Zeiträume und für Zeitangaben ohne Zone, z. B. Europe/Berlin (Standard: die dieses Computers)</translation>
    </message>
    <message>
        <source>use a shared database: postgresql://user@host/database</source>
        <translation>gemeinsame Datenbank verwenden: postgresql://user@host/database</translation>
    </message>
    <message>
        <source>a denial is not a true denial if a licence was granted within this time (default: 10)</source>
        <translation>eine Ablehnung gilt nicht als echt, wenn innerhalb dieser Zeit eine Lizenz vergeben wurde (Standard: 10)</translation>
    </message>
    <message>
        <source>number of licences to set (meter pools) or to simulate (meter report)</source>
        <translation>Lizenzanzahl, die festgelegt (meter pools) oder simuliert wird (meter report)</translation>
    </message>
    <message>
        <source>start of the period, such as 2024-03-01 or 2024-03-01T18:00</source>
        <translation>Beginn des Zeitraums, z. B. 2024-03-01 oder 2024-03-01T18:00</translation>
    </message>
    <message>
        <source>print CSV</source>
        <translation>CSV ausgeben</translation>
    </message>
    <message>
        <source>write a PDF to standard output, or to the file given with -o</source>
        <translation>PDF auf die Standardausgabe oder in die mit -o angegebene Datei schreiben</translation>
    </message>
    <message>
        <source>period for peaks (hour, day, week or month), or the field to group sessions by</source>
        <translation>Intervall der Spitzenwerte (hour, day, week oder month) oder Feld, nach dem Sitzungen gruppiert werden</translation>
    </message>
    <message>
        <source>end of the period; a date includes that whole day</source>
        <translation>Ende des Zeitraums; ein Datum schließt den ganzen Tag ein</translation>
    </message>
    <message>
        <source>filter, such as product=CAD or user=anna (can be repeated)</source>
        <translation>Filter, z. B. product=CAD oder user=anna (mehrfach möglich)</translation>
    </message>
    <message>
        <source>replace users, machines and addresses with pseudonyms</source>
        <translation>Benutzer, Rechner und Adressen durch Pseudonyme ersetzen</translation>
    </message>
    <message>
        <source>Import usage data: CSV, TSV, XLSX, a FlexNet log or lmstat output</source>
        <translation>Nutzungsdaten importieren: CSV, TSV, XLSX, ein FlexNet-Protokoll oder eine Ausgabe von lmstat</translation>
    </message>
    <message>
        <source>order of ambiguous dates such as 01/02/2024: dmy, mdy or ymd</source>
        <translation>Reihenfolge bei mehrdeutigen Datumsangaben wie 01/02/2024: dmy, mdy oder ymd</translation>
    </message>
    <message>
        <source>date of the first line, for a licence log without dates</source>
        <translation>Datum der ersten Zeile bei einem Lizenzprotokoll ohne Datum</translation>
    </message>
    <message>
        <source>map a column to a field or custom attribute, such as start=Begin or user=Who (can be repeated)</source>
        <translation>Spalte einem Feld oder eigenen Attribut zuordnen, z. B. start=Beginn oder user=Wer (mehrfach möglich)</translation>
    </message>
    <message>
        <source>encoding of the file, if it cannot be detected, such as windows-1251</source>
        <translation>Zeichenkodierung der Datei, falls sie nicht erkannt wird, z. B. windows-1251</translation>
    </message>
    <message>
        <source>List sessions, or show totals with --by</source>
        <translation>Sitzungen auflisten oder mit --by Summen anzeigen</translation>
    </message>
    <message>
        <source>show only sessions that have not ended</source>
        <translation>nur Sitzungen anzeigen, die noch nicht beendet sind</translation>
    </message>
    <message>
        <source>Show peak concurrent usage</source>
        <translation>Spitzenwerte der gleichzeitigen Nutzung anzeigen</translation>
    </message>
    <message>
        <source>Show users, sessions and hours for each host</source>
        <translation>Benutzer, Sitzungen und Stunden je Host anzeigen</translation>
    </message>
    <message>
        <source>Show denied licence requests and their outcome</source>
        <translation>Abgelehnte Lizenzanfragen und ihr Ergebnis anzeigen</translation>
    </message>
    <message>
        <source>Create a report with the result, peaks, usage, denials and a forecast</source>
        <translation>Bericht mit Ergebnis, Spitzenwerten, Nutzung, Ablehnungen und Prognose erstellen</translation>
    </message>
    <message>
        <source>Show or set how many days detailed records are kept</source>
        <translation>Aufbewahrungsdauer der Detaildaten in Tagen anzeigen oder festlegen</translation>
    </message>
    <message>
        <source>Show or set the number of licences in each pool</source>
        <translation>Lizenzanzahl der Pools anzeigen oder festlegen</translation>
    </message>
    <message>
        <source>Check that the folder is writable and has free space</source>
        <translation>Prüfen Sie, ob der Ordner beschreibbar ist und genug Speicherplatz frei ist</translation>
    </message>
    <message numerus="yes">
        <source>%n more rows are not shown. Use --csv or --json to get all rows</source>
        <comment>%n more row is not shown. Use --csv or --json to get all rows</comment>
        <translation>
            <numerusform>%n weitere Zeile wird nicht angezeigt. Mit --csv oder --json erhalten Sie alle Zeilen</numerusform>
            <numerusform>%n weitere Zeilen werden nicht angezeigt. Mit --csv oder --json erhalten Sie alle Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>--where %1 does not name a session field</source>
        <translation>--where %1 nennt kein Sitzungsfeld</translation>
    </message>
    <message>
        <source>Use the form FIELD=VALUE, for example product=CAD</source>
        <translation>Verwenden Sie das Format FELD=WERT, zum Beispiel product=CAD</translation>
    </message>
    <message>
        <source>--within must be a number of minutes</source>
        <translation>--within muss eine Anzahl von Minuten sein</translation>
    </message>
    <message>
        <source>Sessions have no field named &quot;%1&quot;</source>
        <translation>Sitzungen haben kein Feld namens „%1“</translation>
    </message>
    <message>
        <source>The value of %1 is not a valid time: %2</source>
        <translation>Der Wert von %1 ist keine gültige Zeitangabe: %2</translation>
    </message>
    <message>
        <source>Use a format such as 2024-03-31 or 2024-03-31T18:00</source>
        <translation>Verwenden Sie ein Format wie 2024-03-31 oder 2024-03-31T18:00</translation>
    </message>
    <message>
        <source>Use only one of --json, --csv and --pdf</source>
        <translation>Verwenden Sie nur eine der Optionen --json, --csv und --pdf</translation>
    </message>
    <message>
        <source>A terminal cannot display a PDF</source>
        <translation>Ein Terminal kann kein PDF anzeigen</translation>
    </message>
    <message>
        <source>Specify a file with -o</source>
        <translation>Geben Sie mit -o eine Datei an</translation>
    </message>
    <message>
        <source>-o requires --json, --csv or --pdf</source>
        <translation>-o erfordert --json, --csv oder --pdf</translation>
    </message>
    <message>
        <source>%1: refused. No changes were made.</source>
        <translation>%1: abgelehnt. Es wurde nichts geändert.</translation>
    </message>
    <message>
        <source>This is a production cluster</source>
        <translation>Dies ist ein Produktionscluster</translation>
    </message>
    <message>
        <source>This cluster has no environment set, so it counts as production</source>
        <translation>Für diesen Cluster ist keine Umgebung festgelegt, daher gilt er als Produktion</translation>
    </message>
    <message>
        <source>Confirm with --confirm %1, or set the environment: quoratectl cluster environment NAME</source>
        <translation>Bestätigen Sie mit --confirm %1 oder legen Sie die Umgebung fest: quoratectl cluster environment NAME</translation>
    </message>
    <message>
        <source>Stopping…</source>
        <translation>Wird angehalten…</translation>
    </message>
    <message>
        <source>%1 must be a number of seconds from 0 to %2</source>
        <translation>%1 muss eine Sekundenzahl von 0 bis %2 sein</translation>
    </message>
    <message>
        <source>Stop a node from accepting new work</source>
        <translation>Einen Knoten für neue Arbeit sperren</translation>
    </message>
    <message>
        <source>Allow a cordoned node to accept work again</source>
        <translation>Die Sperre eines Knotens aufheben</translation>
    </message>
    <message>
        <source>Move work off a node and take it out of service</source>
        <translation>Einen Knoten leeren und außer Betrieb nehmen</translation>
    </message>
    <message>
        <source>also delete pods that will not be recreated on another node</source>
        <translation>auch Pods löschen, die auf keinem anderen Knoten neu erstellt werden</translation>
    </message>
    <message>
        <source>also delete pods with local data (emptyDir), which will be lost</source>
        <translation>auch Pods mit lokalen Daten (emptyDir) löschen; die Daten gehen verloren</translation>
    </message>
    <message>
        <source>grace period for each pod (default: the pod&apos;s own)</source>
        <translation>Frist zum Beenden jedes Pods (Standard: die des Pods)</translation>
    </message>
    <message>
        <source>timeout for the whole drain (default: 10 minutes)</source>
        <translation>Zeitlimit für das gesamte Leeren (Standard: 10 Minuten)</translation>
    </message>
    <message>
        <source>Return a drained node to service</source>
        <translation>Einen geleerten Knoten wieder in Betrieb nehmen</translation>
    </message>
    <message>
        <source>Reboot a node, or monitor a manual reboot if Quorate cannot do it</source>
        <translation>Einen Knoten neu starten oder, falls Quorate das nicht kann, den manuellen Neustart überwachen</translation>
    </message>
    <message>
        <source>Shut down a node, or monitor a manual shutdown if Quorate cannot do it</source>
        <translation>Einen Knoten herunterfahren oder, falls Quorate das nicht kann, das manuelle Herunterfahren überwachen</translation>
    </message>
    <message>
        <source>Clear a node&apos;s service logs</source>
        <translation>Die Dienstprotokolle eines Knotens löschen</translation>
    </message>
    <message>
        <source>version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>upgrades</source>
        <translation>Upgrade von</translation>
    </message>
    <message>
        <source>file</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>signed by</source>
        <translation>signiert von</translation>
    </message>
    <message>
        <source>verified by</source>
        <translation>geprüft mit</translation>
    </message>
    <message>
        <source>  %1: %2 of %3, %4/s</source>
        <translation>  %1: %2 von %3, %4/s</translation>
    </message>
    <message numerus="yes">
        <source>%1 is staged and verified on %n nodes</source>
        <comment>%1 is staged and verified on %n node</comment>
        <translation>
            <numerusform>%1 ist auf %n Knoten bereitgestellt und verifiziert</numerusform>
            <numerusform>%1 ist auf %n Knoten bereitgestellt und verifiziert</numerusform>
        </translation>
    </message>
    <message>
        <source>verified</source>
        <translation>verifiziert</translation>
    </message>
    <message>
        <source>PACKAGE</source>
        <translation>PAKET</translation>
    </message>
    <message>
        <source>Verify a package and show its details</source>
        <translation>Ein Paket verifizieren und seine Details anzeigen</translation>
    </message>
    <message>
        <source>Stage a package on every node</source>
        <translation>Ein Paket auf allen Knoten bereitstellen</translation>
    </message>
    <message>
        <source>List the packages that are staged on the nodes</source>
        <translation>Die auf den Knoten bereitgestellten Pakete auflisten</translation>
    </message>
    <message>
        <source>the checksum that the vendor publishes (one for each file)</source>
        <translation>die Prüfsumme, die der Hersteller veröffentlicht (eine je Datei)</translation>
    </message>
    <message>
        <source>the vendor&apos;s PGP key or certificate, for a detached signature</source>
        <translation>PGP-Schlüssel oder Zertifikat des Herstellers, für eine abgetrennte Signatur</translation>
    </message>
    <message>
        <source>the package version, if it is not in the file name</source>
        <translation>die Paketversion, falls sie nicht im Dateinamen steht</translation>
    </message>
    <message>
        <source>the package file (may be repeated)</source>
        <translation>die Paketdatei (mehrfach möglich)</translation>
    </message>
    <message>
        <source>--param needs NAME=VALUE, not &quot;%1&quot;</source>
        <translation>--param erwartet NAME=WERT, nicht „%1“</translation>
    </message>
    <message>
        <source>--param %1 is specified more than once</source>
        <translation>--param %1 ist mehrfach angegeben</translation>
    </message>
    <message>
        <source>--reserve needs a number of voters, not &quot;%1&quot;</source>
        <translation>--reserve erwartet eine Anzahl stimmberechtigter Knoten, nicht „%1“</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n steps, about %2, hash %3</source>
        <comment>%1: %n step, about %2, hash %3</comment>
        <translation>
            <numerusform>%1: %n Schritt, etwa %2, Hash %3</numerusform>
            <numerusform>%1: %n Schritte, etwa %2, Hash %3</numerusform>
        </translation>
    </message>
    <message>
        <source>  note %1: %2</source>
        <translation>  Hinweis %1: %2</translation>
    </message>
    <message>
        <source>  warning %1: %2</source>
        <translation>  Warnung %1: %2</translation>
    </message>
    <message>
        <source>%1 needs a date and a time, not &quot;%2&quot;</source>
        <translation>%1 benötigt ein Datum und eine Uhrzeit, nicht „%2“</translation>
    </message>
    <message>
        <source>For example, &quot;2027-03-31 22:00&quot; for local time or 2027-03-31T22:00Z for UTC</source>
        <translation>Zum Beispiel &quot;2027-03-31 22:00&quot; für Ortszeit oder 2027-03-31T22:00Z für UTC</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>APPLICABLE</source>
        <translation>ANWENDBAR</translation>
    </message>
    <message>
        <source>SERVES USERS</source>
        <translation>BEDIENT BENUTZER</translation>
    </message>
    <message>
        <source>KEEPS CLUSTER</source>
        <translation>ERHÄLT CLUSTER</translation>
    </message>
    <message>
        <source>SKIPS VERSIONS</source>
        <translation>ÜBERSPRINGT VERSIONEN</translation>
    </message>
    <message>
        <source>DURATION</source>
        <translation>DAUER</translation>
    </message>
    <message>
        <source>Succeeded: %1. Needed an operator: %2. Failed: %3. Duration: about %4 (90th percentile: %5)</source>
        <translation>Erfolgreich: %1. Eingriff nötig: %2. Fehlgeschlagen: %3. Dauer: etwa %4 (90. Perzentil: %5)</translation>
    </message>
    <message>
        <source>VIOLATION %1 (seed %2)
%3</source>
        <translation>VERLETZUNG %1 (Startwert %2)
%3</translation>
    </message>
    <message>
        <source>TITLE</source>
        <translation>TITEL</translation>
    </message>
    <message>
        <source>plan needs --procedure ID</source>
        <translation>plan benötigt --procedure ID</translation>
    </message>
    <message>
        <source>--runs and --seed must be whole numbers, and --runs must be at least 1</source>
        <translation>--runs und --seed müssen ganze Zahlen sein, --runs mindestens 1</translation>
    </message>
    <message>
        <source>set a procedure parameter (may be repeated)</source>
        <translation>einen Parameter des Verfahrens setzen (mehrfach möglich)</translation>
    </message>
    <message>
        <source>List all procedures, or those for one cluster</source>
        <translation>Alle Verfahren oder die eines Clusters auflisten</translation>
    </message>
    <message>
        <source>Compare the cluster&apos;s procedures and show which ones apply</source>
        <translation>Die Verfahren des Clusters vergleichen und anzeigen, welche anwendbar sind</translation>
    </message>
    <message>
        <source>Create a plan</source>
        <translation>Einen Plan erstellen</translation>
    </message>
    <message>
        <source>the procedure to use (see: quoratectl procedures)</source>
        <translation>das zu verwendende Verfahren (siehe: quoratectl procedures)</translation>
    </message>
    <message>
        <source>voters that must stay ready in addition to the quorum (default 0)</source>
        <translation>stimmberechtigte Knoten, die zusätzlich zum Quorum bereit bleiben müssen (Standard: 0)</translation>
    </message>
    <message>
        <source>the folder to download backups to</source>
        <translation>der Ordner für heruntergeladene Sicherungen</translation>
    </message>
    <message>
        <source>start of the maintenance window; the run waits until then</source>
        <translation>Beginn des Wartungsfensters; der Lauf wartet bis dahin</translation>
    </message>
    <message>
        <source>end of the maintenance window; no node is started that would finish later</source>
        <translation>Ende des Wartungsfensters; kein Knoten wird begonnen, der erst danach fertig würde</translation>
    </message>
    <message>
        <source>only these nodes (for procedures that install nothing)</source>
        <translation>nur diese Knoten (bei Verfahren, die nichts installieren)</translation>
    </message>
    <message>
        <source>Simulate a plan on a model cluster with random faults</source>
        <translation>Einen Plan an einem Modellcluster mit zufälligen Fehlern simulieren</translation>
    </message>
    <message>
        <source>number of simulated runs (default 200)</source>
        <translation>Anzahl der simulierten Läufe (Standard: 200)</translation>
    </message>
    <message>
        <source>random seed for the faults (default 1)</source>
        <translation>Startwert für die zufälligen Fehler (Standard: 1)</translation>
    </message>
    <message>
        <source>PRODUCT</source>
        <translation>PRODUKT</translation>
    </message>
    <message>
        <source>TYPE</source>
        <translation>TYP</translation>
    </message>
    <message>
        <source>? The products on %1 are unknown</source>
        <translation>? Die Produkte auf %1 sind unbekannt</translation>
    </message>
    <message>
        <source>All nodes are in sync.</source>
        <translation>Alle Knoten sind synchron.</translation>
    </message>
    <message>
        <source>Out of sync: %1. Run &quot;quoratectl product compare&quot; for details.</source>
        <translation>Nicht synchron: %1. Details zeigt „quoratectl product compare“.</translation>
    </message>
    <message>
        <source>EXPIRES</source>
        <translation>ABLAUF</translation>
    </message>
    <message>
        <source>Nothing was sent</source>
        <translation>Es wurde nichts gesendet</translation>
    </message>
    <message>
        <source>%1 is not installed on any of the selected nodes</source>
        <translation>%1 ist auf keinem der ausgewählten Knoten installiert</translation>
    </message>
    <message>
        <source>Run &quot;quoratectl product list --json&quot; to see the file names</source>
        <translation>Mit „quoratectl product list --json“ zeigen Sie die Dateinamen an</translation>
    </message>
    <message>
        <source>No node reports a licence.</source>
        <translation>Kein Knoten meldet eine Lizenz.</translation>
    </message>
    <message>
        <source>LICENCE</source>
        <translation>LIZENZ</translation>
    </message>
    <message>
        <source>COUNT</source>
        <translation>ANZAHL</translation>
    </message>
    <message>
        <source>List the products on each node, differences first</source>
        <translation>Die Produkte je Knoten auflisten, Unterschiede zuerst</translation>
    </message>
    <message>
        <source>List the licences that the nodes report, and when they expire</source>
        <translation>Die von den Knoten gemeldeten Lizenzen mit Ablaufdatum auflisten</translation>
    </message>
    <message>
        <source>Install activation files on the nodes that do not have them</source>
        <translation>Aktivierungsdateien auf den Knoten installieren, auf denen sie fehlen</translation>
    </message>
    <message>
        <source>Remove an activation file from the nodes; a copy is saved</source>
        <translation>Eine Aktivierungsdatei von den Knoten entfernen; eine Kopie wird gespeichert</translation>
    </message>
    <message>
        <source>remove it only from these nodes</source>
        <translation>nur von diesen Knoten entfernen</translation>
    </message>
    <message>
        <source>Show the differences between the nodes</source>
        <translation>Die Unterschiede zwischen den Knoten anzeigen</translation>
    </message>
    <message>
        <source>sync the nodes</source>
        <translation>die Knoten synchronisieren</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not in the form KEY=VALUE</source>
        <translation>„%1“ hat nicht die Form KEY=VALUE</translation>
    </message>
    <message>
        <source>This service has no properties</source>
        <translation>Dieser Dienst hat keine Eigenschaften</translation>
    </message>
    <message>
        <source>This service has several property sets</source>
        <translation>Dieser Dienst hat mehrere Eigenschaftsgruppen</translation>
    </message>
    <message>
        <source>Add --set with one of: %1</source>
        <translation>Geben Sie mit --set eine davon an: %1</translation>
    </message>
    <message>
        <source>Dry run passed: the cluster would accept the changes. Nothing was saved.</source>
        <translation>Probelauf erfolgreich: Der Cluster würde die Änderungen annehmen. Es wurde nichts gespeichert.</translation>
    </message>
    <message>
        <source>KEY</source>
        <translation>SCHLÜSSEL</translation>
    </message>
    <message>
        <source>VALUE</source>
        <translation>WERT</translation>
    </message>
    <message>
        <source>DESCRIPTION</source>
        <translation>BESCHREIBUNG</translation>
    </message>
    <message>
        <source>The properties already have these values</source>
        <translation>Die Eigenschaften haben diese Werte bereits</translation>
    </message>
    <message>
        <source>No node runs %1</source>
        <translation>Auf keinem Knoten läuft %1</translation>
    </message>
    <message>
        <source>Run &quot;quoratectl service list&quot; to see the services</source>
        <translation>Mit „quoratectl service list“ zeigen Sie die Dienste an</translation>
    </message>
    <message>
        <source>--minutes must be a number of at least 1</source>
        <translation>--minutes muss eine Zahl ab 1 sein</translation>
    </message>
    <message>
        <source>Show the properties of a service</source>
        <translation>Die Eigenschaften eines Dienstes anzeigen</translation>
    </message>
    <message>
        <source>Change properties; KEY= sets an empty value</source>
        <translation>Eigenschaften ändern; KEY= setzt einen leeren Wert</translation>
    </message>
    <message>
        <source>the property set, if the service has several</source>
        <translation>die Eigenschaftsgruppe, falls der Dienst mehrere hat</translation>
    </message>
    <message>
        <source>remove this property (may be repeated)</source>
        <translation>diese Eigenschaft entfernen (mehrfach möglich)</translation>
    </message>
    <message>
        <source>redeploy the service afterwards to activate the changes</source>
        <translation>den Dienst anschließend neu ausrollen, um die Änderungen zu aktivieren</translation>
    </message>
    <message>
        <source>Restart a service, one node at a time</source>
        <translation>Einen Dienst Knoten für Knoten neu starten</translation>
    </message>
    <message>
        <source>Show the recent logs of a service</source>
        <translation>Die neuesten Protokolle eines Dienstes anzeigen</translation>
    </message>
    <message>
        <source>how many minutes to show (default 15)</source>
        <translation>Zeitraum in Minuten (Standard: 15)</translation>
    </message>
    <message>
        <source>Replication requires a passphrase</source>
        <translation>Für die Replikation ist eine Passphrase erforderlich</translation>
    </message>
    <message>
        <source>Use --passphrase-file FILE with a file that only you can read</source>
        <translation>Geben Sie mit --passphrase-file FILE eine Datei an, die nur Sie lesen können</translation>
    </message>
    <message>
        <source>SERVER</source>
        <translation>SERVER</translation>
    </message>
    <message>
        <source>VENDOR TERM</source>
        <translation>HERSTELLERBEGRIFF</translation>
    </message>
    <message>
        <source>TRANSPORT</source>
        <translation>TRANSPORT</translation>
    </message>
    <message>
        <source>TESTS PASSED</source>
        <translation>BESTANDENE TESTS</translation>
    </message>
    <message>
        <source>There is no server &quot;%1&quot;</source>
        <translation>Es gibt keinen Server „%1“</translation>
    </message>
    <message>
        <source>Run &quot;quoratectl replication show&quot; to see the servers</source>
        <translation>Mit „quoratectl replication show“ zeigen Sie die Server an</translation>
    </message>
    <message>
        <source>Show the replication roles, connection tests and problems</source>
        <translation>Rollen, Verbindungstests und Probleme der Replikation anzeigen</translation>
    </message>
    <message>
        <source>Make NODE the primary and all other servers its replicas</source>
        <translation>NODE zum Primärserver und alle anderen Server zu seinen Replikaten machen</translation>
    </message>
    <message>
        <source>a file with the passphrase, readable only by its owner</source>
        <translation>eine Datei mit der Passphrase, die nur ihr Eigentümer lesen kann</translation>
    </message>
    <message>
        <source>Make every server standalone, replicas first</source>
        <translation>Alle Server auf eigenständigen Betrieb umstellen, Replikate zuerst</translation>
    </message>
    <message>
        <source>The signing request for %1 was saved to %2. Send it to your CA</source>
        <translation>Die Zertifikatsanforderung für %1 wurde in %2 gespeichert. Senden Sie sie an Ihre CA</translation>
    </message>
    <message>
        <source>The private key is stored in the keychain</source>
        <translation>Der private Schlüssel ist im Schlüsselbund gespeichert</translation>
    </message>
    <message>
        <source>The encrypted private key was saved to %1</source>
        <translation>Der verschlüsselte private Schlüssel wurde in %1 gespeichert</translation>
    </message>
    <message>
        <source>A private key cannot be written to standard output</source>
        <translation>Ein privater Schlüssel kann nicht auf die Standardausgabe geschrieben werden</translation>
    </message>
    <message>
        <source>Specify a file name for --key-file</source>
        <translation>Geben Sie für --key-file einen Dateinamen an</translation>
    </message>
    <message>
        <source>There is no pending signing request for %1</source>
        <translation>Für %1 gibt es keine offene Zertifikatsanforderung</translation>
    </message>
    <message>
        <source>List the pending requests with: quoratectl cert requests</source>
        <translation>Offene Anforderungen zeigt: quoratectl cert requests</translation>
    </message>
    <message numerus="yes">
        <source>There are %n pending signing requests for %1</source>
        <comment>There is %n pending signing request for %1</comment>
        <translation>
            <numerusform>Für %1 gibt es %n offene Zertifikatsanforderung</numerusform>
            <numerusform>Für %1 gibt es %n offene Zertifikatsanforderungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Pass one of these key fingerprints to --forget: %1</source>
        <translation>Geben Sie bei --forget einen dieser Schlüsselfingerabdrücke an: %1</translation>
    </message>
    <message>
        <source>Deleted the signing request for %1, created %2</source>
        <translation>Zertifikatsanforderung für %1 vom %2 gelöscht</translation>
    </message>
    <message>
        <source>cert request requires at least one name</source>
        <translation>cert request erfordert mindestens einen Namen</translation>
    </message>
    <message>
        <source>List the names, or take them from a cluster with --for CLUSTER</source>
        <translation>Geben Sie die Namen an oder übernehmen Sie sie mit --for CLUSTER von einem Cluster</translation>
    </message>
    <message>
        <source>The required names for this certificate are unknown</source>
        <translation>Die erforderlichen Namen für dieses Zertifikat sind unbekannt</translation>
    </message>
    <message>
        <source>List them after the command</source>
        <translation>Geben Sie sie hinter dem Befehl an</translation>
    </message>
    <message>
        <source>Keychain</source>
        <translation>Schlüsselbund</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Erstellt</translation>
    </message>
    <message>
        <source>Key location</source>
        <translation>Speicherort des Schlüssels</translation>
    </message>
    <message>
        <source>Create a private key and a signing request (NAME.csr) for the given names or for a cluster</source>
        <translation>Privaten Schlüssel und Zertifikatsanforderung (NAME.csr) für die angegebenen Namen oder einen Cluster erstellen</translation>
    </message>
    <message>
        <source>ec (default), ec-p384, rsa, rsa-3072 or rsa-4096</source>
        <translation>ec (Standard), ec-p384, rsa, rsa-3072 oder rsa-4096</translation>
    </message>
    <message>
        <source>save the key to FILE, encrypted, instead of the keychain</source>
        <translation>Schlüssel verschlüsselt in FILE statt im Schlüsselbund speichern</translation>
    </message>
    <message>
        <source>the organisation name (O), as your CA expects it</source>
        <translation>Name der Organisation (O), wie ihn Ihre CA erwartet</translation>
    </message>
    <message>
        <source>List or delete pending signing requests</source>
        <translation>Offene Zertifikatsanforderungen auflisten oder löschen</translation>
    </message>
    <message>
        <source>delete the request with this name or key fingerprint prefix, and its key in the keychain</source>
        <translation>die Anforderung mit diesem Namen oder Anfang des Schlüsselfingerabdrucks samt Schlüssel im Schlüsselbund löschen</translation>
    </message>
    <message>
        <source>More than one run is unfinished: %1</source>
        <translation>Mehrere Läufe sind nicht abgeschlossen: %1</translation>
    </message>
    <message>
        <source>Specify the run, or its cluster with --cluster</source>
        <translation>Geben Sie den Lauf an, oder seinen Cluster mit --cluster</translation>
    </message>
    <message>
        <source>Run %1 belongs to a different cluster, %2</source>
        <translation>Der Lauf %1 gehört zu einem anderen Cluster: %2</translation>
    </message>
    <message>
        <source>Specify that cluster, or omit --cluster</source>
        <translation>Geben Sie diesen Cluster an oder lassen Sie --cluster weg</translation>
    </message>
    <message>
        <source>No runs were found</source>
        <translation>Keine Läufe gefunden</translation>
    </message>
    <message>
        <source>List the runs with quoratectl run list</source>
        <translation>quoratectl run list zeigt alle Läufe</translation>
    </message>
    <message>
        <source>This step needs a value: %1</source>
        <translation>Dieser Schritt benötigt einen Wert: %1</translation>
    </message>
    <message>
        <source>Provide it with --value</source>
        <translation>Geben Sie ihn mit --value an</translation>
    </message>
    <message>
        <source>This step takes no value</source>
        <translation>Dieser Schritt erwartet keinen Wert</translation>
    </message>
    <message>
        <source>Omit --value</source>
        <translation>Lassen Sie --value weg</translation>
    </message>
    <message>
        <source>Run %1 is at step %2 (&quot;%3&quot;), not at step %4</source>
        <translation>Der Lauf %1 ist bei Schritt %2 („%3“), nicht bei Schritt %4</translation>
    </message>
    <message>
        <source>Check the current step with quoratectl run show</source>
        <translation>quoratectl run show zeigt den aktuellen Schritt</translation>
    </message>
    <message>
        <source>Damaged</source>
        <translation>Beschädigt</translation>
    </message>
    <message>
        <source>%1. To abandon the run: quoratectl run cancel %2</source>
        <translation>%1. Lauf aufgeben: quoratectl run cancel %2</translation>
    </message>
    <message>
        <source>The run cannot be read</source>
        <translation>Der Lauf kann nicht gelesen werden</translation>
    </message>
    <message>
        <source>RUN</source>
        <translation>LAUF</translation>
    </message>
    <message>
        <source>CLUSTER</source>
        <translation>CLUSTER</translation>
    </message>
    <message>
        <source>STEP</source>
        <translation>SCHRITT</translation>
    </message>
    <message>
        <source>STARTED</source>
        <translation>GESTARTET</translation>
    </message>
    <message>
        <source>RESULT</source>
        <translation>ERGEBNIS</translation>
    </message>
    <message>
        <source>Run %1 was abandoned. The nodes were not changed.</source>
        <translation>Der Lauf %1 wurde aufgegeben. Die Knoten wurden nicht verändert.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not available now: %2</source>
        <translation>„%1“ ist derzeit nicht verfügbar: %2</translation>
    </message>
    <message>
        <source>A pause was requested for run %1</source>
        <translation>Für den Lauf %1 wurde das Anhalten angefordert</translation>
    </message>
    <message>
        <source>Run %1: marked as cleaned up manually: %2</source>
        <translation>Lauf %1: als manuell aufgeräumt markiert: %2</translation>
    </message>
    <message>
        <source>The run starts when the maintenance window opens at %1.</source>
        <translation>Der Lauf startet mit dem Beginn des Wartungsfensters (%1).</translation>
    </message>
    <message>
        <source>Expected result: %1</source>
        <translation>Erwartetes Ergebnis: %1</translation>
    </message>
    <message>
        <source>To enter &quot;%1&quot;: %2 --value TEXT</source>
        <translation>Um „%1“ einzugeben: %2 --value TEXT</translation>
    </message>
    <message>
        <source>To confirm: %1</source>
        <translation>Zum Bestätigen: %1</translation>
    </message>
    <message>
        <source>act only if the run is at this step, as numbered by run show</source>
        <translation>nur ausführen, wenn der Lauf bei diesem Schritt ist (Nummer laut run show)</translation>
    </message>
    <message>
        <source>List the runs</source>
        <translation>Läufe auflisten</translation>
    </message>
    <message>
        <source>Show a run, step by step</source>
        <translation>Einen Lauf mit allen Schritten anzeigen</translation>
    </message>
    <message>
        <source>Resume a paused or interrupted run</source>
        <translation>Einen angehaltenen oder unterbrochenen Lauf fortsetzen</translation>
    </message>
    <message>
        <source>Pause a run at the next safe point</source>
        <translation>Einen Lauf an der nächsten sicheren Stelle anhalten</translation>
    </message>
    <message>
        <source>Cancel a run, after its cleanup tasks</source>
        <translation>Einen Lauf nach seinen Aufräumaufgaben abbrechen</translation>
    </message>
    <message>
        <source>Retry the failed step</source>
        <translation>Den fehlgeschlagenen Schritt wiederholen</translation>
    </message>
    <message>
        <source>Skip the current step</source>
        <translation>Den aktuellen Schritt überspringen</translation>
    </message>
    <message>
        <source>Mark the manual step as done</source>
        <translation>Den manuellen Schritt als erledigt markieren</translation>
    </message>
    <message>
        <source>the value that the step asks for</source>
        <translation>der Wert, nach dem der Schritt fragt</translation>
    </message>
    <message>
        <source>Mark the manual step as not done</source>
        <translation>Den manuellen Schritt als nicht erledigt markieren</translation>
    </message>
    <message>
        <source>Mark a run&apos;s pending cleanup as done manually</source>
        <translation>Die Aufräumaufgaben eines Laufs als manuell erledigt markieren</translation>
    </message>
    <message>
        <source>Write report.html, report.json and evidence.zip</source>
        <translation>report.html, report.json und evidence.zip schreiben</translation>
    </message>
    <message>
        <source>KIND</source>
        <translation>ART</translation>
    </message>
    <message>
        <source>READY</source>
        <translation>BEREIT</translation>
    </message>
    <message>
        <source>RESTARTS</source>
        <translation>NEUSTARTS</translation>
    </message>
    <message>
        <source>IMAGE</source>
        <translation>IMAGE</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not in the form NAMESPACE/NAME</source>
        <translation>„%1“ hat nicht die Form NAMESPACE/NAME</translation>
    </message>
    <message>
        <source>List the workloads of a cluster, and any warnings</source>
        <translation>Die Workloads eines Clusters und etwaige Warnungen auflisten</translation>
    </message>
    <message>
        <source>Restart every instance of a workload</source>
        <translation>Jede Instanz eines Workloads neu starten</translation>
    </message>
    <message>
        <source>List the services or workloads of a cluster</source>
        <translation>Die Dienste oder Workloads eines Clusters auflisten</translation>
    </message>
    <message>
        <source>cordoned, accepts no new work</source>
        <translation>gesperrt, nimmt keine neue Arbeit an</translation>
    </message>
    <message>
        <source>Not polled yet</source>
        <translation>Noch nicht abgefragt</translation>
    </message>
    <message>
        <source>voter</source>
        <translation>stimmberechtigt</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>ADDRESS</source>
        <translation>ADRESSE</translation>
    </message>
    <message>
        <source>Rule broken</source>
        <translation>Regel verletzt</translation>
    </message>
    <message>
        <source>practice cluster</source>
        <translation>Übungscluster</translation>
    </message>
    <message>
        <source>Show quorum and node status; the exit code reflects the cluster&apos;s state</source>
        <translation>Quorum und Knotenstatus anzeigen; der Exit-Code gibt den Zustand des Clusters an</translation>
    </message>
    <message>
        <source>keep showing changes until interrupted</source>
        <translation>Änderungen bis zum Abbruch laufend anzeigen</translation>
    </message>
    <message>
        <source>List the nodes</source>
        <translation>Die Knoten auflisten</translation>
    </message>
    <message>
        <source>A support bundle cannot be written to standard output</source>
        <translation>Ein Supportpaket kann nicht auf die Standardausgabe geschrieben werden</translation>
    </message>
    <message>
        <source>Specify a file name after -o</source>
        <translation>Geben Sie nach -o einen Dateinamen an</translation>
    </message>
    <message>
        <source>Saved the support bundle to %1. It contains host and user names, so review it before you share it.</source>
        <translation>Das Supportpaket wurde in %1 gespeichert. Es enthält Host- und Benutzernamen; prüfen Sie es, bevor Sie es weitergeben.</translation>
    </message>
    <message>
        <source>Write logs, versions and redacted settings to a ZIP file</source>
        <translation>Protokolle, Versionen und bereinigte Einstellungen in eine ZIP-Datei schreiben</translation>
    </message>
    <message>
        <source>the ZIP file (default: quorate-support-DATE-TIME.zip)</source>
        <translation>die ZIP-Datei (Standard: quorate-support-DATE-TIME.zip)</translation>
    </message>
    <message>
        <source>--secret needs ID=FILE, and the file must exist</source>
        <translation>--secret benötigt ID=FILE, und die Datei muss existieren</translation>
    </message>
    <message>
        <source>The definition in %1 runs these commands on your hosts:</source>
        <translation>Die Definition in %1 führt diese Befehle auf Ihren Hosts aus:</translation>
    </message>
    <message>
        <source>The definition of %1 is new or has changed, so nothing was run</source>
        <translation>Die Definition von %1 ist neu oder wurde geändert, daher wurde nichts ausgeführt</translation>
    </message>
    <message>
        <source>Review the commands above, then try again with --accept-system</source>
        <translation>Prüfen Sie die obigen Befehle und wiederholen Sie den Aufruf mit --accept-system</translation>
    </message>
    <message>
        <source>--setting needs ID=VALUE, not &quot;%1&quot;</source>
        <translation>--setting erwartet ID=WERT, nicht „%1“</translation>
    </message>
    <message>
        <source>The definition of %1 is valid. It has no procedures yet.</source>
        <translation>Die Definition von %1 ist gültig. Sie hat noch keine Verfahren.</translation>
    </message>
    <message>
        <source>The definition of %1 and its procedures are valid: %2</source>
        <translation>Die Definition von %1 und ihre Verfahren sind gültig: %2</translation>
    </message>
    <message>
        <source>invalid</source>
        <translation>ungültig</translation>
    </message>
    <message>
        <source>shipped</source>
        <translation>mitgeliefert</translation>
    </message>
    <message>
        <source>accepted</source>
        <translation>akzeptiert</translation>
    </message>
    <message>
        <source>not accepted</source>
        <translation>nicht akzeptiert</translation>
    </message>
    <message>
        <source>FOLDER</source>
        <translation>ORDNER</translation>
    </message>
    <message>
        <source>* Tested only against stand-ins, not against the real product. These clusters start in read-only mode.</source>
        <translation>* Nur mit Nachbildungen getestet, nicht mit dem echten Produkt. Diese Cluster starten schreibgeschützt.</translation>
    </message>
    <message>
        <source>  Start with: quoratectl system test ID HOST</source>
        <translation>  Beginnen Sie mit: quoratectl system test ID HOST</translation>
    </message>
    <message>
        <source>Edit system.yaml in this folder, then run: quoratectl system check %1</source>
        <translation>Bearbeiten Sie system.yaml in diesem Ordner, und führen Sie dann aus: quoratectl system check %1</translation>
    </message>
    <message>
        <source>--repeat needs a number from 0 to %1</source>
        <translation>--repeat erwartet eine Zahl von 0 bis %1</translation>
    </message>
    <message>
        <source>The cluster is read-only. First compare the verdict of &quot;quoratectl system test %1 HOST&quot; with the product&apos;s own console. To allow changes, run: quoratectl --cluster %2 cluster read-only off</source>
        <translation>Der Cluster ist schreibgeschützt. Vergleichen Sie zuerst das Ergebnis von „quoratectl system test %1 HOST“ mit der Konsole des Produkts. So erlauben Sie Änderungen: quoratectl --cluster %2 cluster read-only off</translation>
    </message>
    <message>
        <source>To connect to hosts over SSH, specify --system ID and every HOST</source>
        <translation>Geben Sie für eine Verbindung über SSH --system ID und jeden HOST an</translation>
    </message>
    <message>
        <source>See quoratectl system list</source>
        <translation>Siehe quoratectl system list</translation>
    </message>
    <message>
        <source>--accept-system needs --cluster when more than one cluster is known</source>
        <translation>--accept-system benötigt --cluster, wenn mehrere Cluster bekannt sind</translation>
    </message>
    <message>
        <source>The unfinished run still uses the commands in its plan. To use the changed actions, cancel the run and plan again.</source>
        <translation>Der nicht abgeschlossene Lauf verwendet weiterhin die Befehle aus seinem Plan. Um die geänderten Aktionen zu verwenden, brechen Sie den Lauf ab und planen Sie neu.</translation>
    </message>
    <message>
        <source>List the system definitions</source>
        <translation>Die Systemdefinitionen auflisten</translation>
    </message>
    <message>
        <source>Create your own system definition</source>
        <translation>Eine eigene Systemdefinition erstellen</translation>
    </message>
    <message>
        <source>start from a copy of this system instead of the template</source>
        <translation>mit einer Kopie dieses Systems statt mit der Vorlage beginnen</translation>
    </message>
    <message>
        <source>Validate a system definition and its procedures</source>
        <translation>Eine Systemdefinition und ihre Verfahren prüfen</translation>
    </message>
    <message>
        <source>Poll one host and show the raw responses, the jq result and the verdict</source>
        <translation>Einen Host abfragen und die Rohantworten, das jq-Ergebnis und die Bewertung anzeigen</translation>
    </message>
    <message>
        <source>poll N more times and print the median time</source>
        <translation>N weitere Male abfragen und den Median der Dauer ausgeben</translation>
    </message>
    <message>
        <source>use this SSH configuration instead of your own</source>
        <translation>diese SSH-Konfiguration statt der eigenen verwenden</translation>
    </message>
    <message>
        <source>a setting of the system definition (may be repeated)</source>
        <translation>eine Einstellung der Systemdefinition (mehrfach möglich)</translation>
    </message>
    <message>
        <source>the CA that signed the hosts&apos; HTTPS certificates</source>
        <translation>die CA, die die HTTPS-Zertifikate der Hosts signiert hat</translation>
    </message>
    <message>
        <source>yes, until %1</source>
        <translation>ja, bis %1</translation>
    </message>
    <message>
        <source>NO</source>
        <translation>NEIN</translation>
    </message>
    <message>
        <source>NO, name mismatch</source>
        <translation>NEIN, Name passt nicht</translation>
    </message>
    <message>
        <source>--trusted requires HOST=PATH, where HOST is one of the listed servers</source>
        <translation>--trusted erfordert HOST=PATH, wobei HOST einer der angegebenen Server ist</translation>
    </message>
    <message>
        <source>Trusts</source>
        <translation>Vertraut</translation>
    </message>
    <message>
        <source>%1 serves %2, issued by %3, expires %4, SHA-256 %5</source>
        <translation>%1 liefert %2 aus, ausgestellt von %3, gültig bis %4, SHA-256 %5</translation>
    </message>
    <message>
        <source>Nothing was checked. Specify at least two servers</source>
        <translation>Es wurde nichts geprüft. Geben Sie mindestens zwei Server an</translation>
    </message>
    <message>
        <source>Choose a different folder, or add --yes to overwrite the file</source>
        <translation>Wählen Sie einen anderen Ordner oder überschreiben Sie die Datei mit --yes</translation>
    </message>
    <message>
        <source>Check which servers trust each other&apos;s certificates</source>
        <translation>Prüfen, welche Server gegenseitig ihren Zertifikaten vertrauen</translation>
    </message>
    <message>
        <source>file or folder with the certificates that HOST trusts (repeatable)</source>
        <translation>Datei oder Ordner mit den Zertifikaten, denen HOST vertraut (mehrfach möglich)</translation>
    </message>
    <message>
        <source>save each server&apos;s certificate to DIR as HOST.crt; overwriting a different file requires --yes</source>
        <translation>Zertifikat jedes Servers in DIR als HOST.crt speichern; zum Überschreiben einer abweichenden Datei ist --yes nötig</translation>
    </message>
    <message>
        <source>upgrade needs --plan FILE, and --yes to confirm</source>
        <translation>upgrade benötigt --plan FILE und zur Bestätigung --yes</translation>
    </message>
    <message>
        <source>The plan is for %1, not for %2</source>
        <translation>Der Plan gilt für %1, nicht für %2</translation>
    </message>
    <message>
        <source>Create a plan for this cluster</source>
        <translation>Erstellen Sie einen Plan für diesen Cluster</translation>
    </message>
    <message>
        <source>Run a plan</source>
        <translation>Einen Plan ausführen</translation>
    </message>
    <message>
        <source>the plan file</source>
        <translation>die Plandatei</translation>
    </message>
    <message>
        <source>continue despite this warning (may be repeated)</source>
        <translation>trotz dieser Warnung fortfahren (wiederholbar)</translation>
    </message>
    <message>
        <source>%1 (reported by the cluster)</source>
        <translation>%1 (vom Cluster gemeldet)</translation>
    </message>
    <message>
        <source>%1 (assumed; there may be more)</source>
        <translation>%1 (angenommen; es kann weitere geben)</translation>
    </message>
    <message>
        <source>Specify either nodes or --withdraw, not both</source>
        <translation>Geben Sie entweder Knoten oder --withdraw an, nicht beides</translation>
    </message>
    <message>
        <source>If you are sure that etcd has no other members, confirm the voters: quoratectl --cluster %1 cluster voters %2</source>
        <translation>Wenn Sie sicher sind, dass etcd keine weiteren Mitglieder hat, bestätigen Sie die stimmberechtigten Knoten: quoratectl --cluster %1 cluster voters %2</translation>
    </message>
    <message>
        <source>Show the voters, or confirm that these nodes are the only voters</source>
        <translation>Die stimmberechtigten Knoten anzeigen oder bestätigen, dass nur diese Knoten stimmberechtigt sind</translation>
    </message>
    <message>
        <source>withdraw the confirmation</source>
        <translation>die Bestätigung zurückziehen</translation>
    </message>
    <message>
        <source>Users connect directly to the cluster.</source>
        <translation>Benutzer verbinden sich direkt mit dem Cluster.</translation>
    </message>
    <message>
        <source>Users connect through %1.</source>
        <translation>Benutzer verbinden sich über %1.</translation>
    </message>
    <message>
        <source>The services already have these settings.</source>
        <translation>Die Dienste haben diese Einstellungen bereits.</translation>
    </message>
    <message>
        <source>Show or set the front-end web server of the cluster</source>
        <translation>Vorgeschalteten Webserver des Clusters anzeigen oder festlegen</translation>
    </message>
    <message>
        <source>Waiting for the keychain. You may need to unlock it…</source>
        <translation>Warten auf den Schlüsselbund. Möglicherweise müssen Sie ihn entsperren…</translation>
    </message>
    <message>
        <source>quoratectl: monitor clustered appliances, and upgrade them without losing quorum.

quoratectl [OPTIONS] COMMAND …

Commands
</source>
        <translation>quoratectl: Appliance-Cluster überwachen und ohne Quorumverlust aktualisieren.

quoratectl [OPTIONEN] BEFEHL …

Befehle
</translation>
    </message>
    <message>
        <source>
Global options
</source>
        <translation>
Globale Optionen
</translation>
    </message>
    <message>
        <source>
Exit codes: 0 success, 1 refused or failed, 2 usage error, 3 outcome unknown.
For status: 0 healthy, 1 at risk, 2 quorum lost, 3 unknown or unreachable.
Run quoratectl COMMAND --help to see the options of a command.
</source>
        <translation>
Exit-Codes: 0 Erfolg, 1 abgelehnt oder fehlgeschlagen, 2 falscher Aufruf, 3 Ergebnis unbekannt.
Bei status: 0 fehlerfrei, 1 gefährdet, 2 Quorum verloren, 3 unbekannt oder nicht erreichbar.
quoratectl BEFEHL --help zeigt die Optionen eines Befehls.
</translation>
    </message>
    <message>
        <source>Alias: %1
</source>
        <translation>Alias: %1
</translation>
    </message>
    <message>
        <source>For global options, run quoratectl --help.
</source>
        <translation>Die globalen Optionen zeigt quoratectl --help.
</translation>
    </message>
    <message>
        <source>On the command line: %1</source>
        <translation>In der Befehlszeile: %1</translation>
    </message>
    <message>
        <source>quoratectl: Cannot write to standard output: %1</source>
        <translation>quoratectl: Schreiben auf die Standardausgabe fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>No cluster is connected</source>
        <translation>Es ist kein Cluster verbunden</translation>
    </message>
    <message>
        <source>More than one cluster is connected</source>
        <translation>Es sind mehrere Cluster verbunden</translation>
    </message>
    <message>
        <source>Choose one with --cluster FILE, ID or NAME</source>
        <translation>Wählen Sie einen mit --cluster FILE, ID oder NAME</translation>
    </message>
    <message>
        <source>connect needs FILE, ADDRESS or one of these options: %1</source>
        <translation>connect benötigt FILE, ADDRESS oder eine dieser Optionen: %1</translation>
    </message>
    <message>
        <source>The cluster file %1 does not exist</source>
        <translation>Die Clusterdatei %1 existiert nicht</translation>
    </message>
    <message>
        <source>Cannot read the password from standard input</source>
        <translation>Das Passwort kann nicht von der Standardeingabe gelesen werden</translation>
    </message>
    <message>
        <source>No password was given on standard input</source>
        <translation>Auf der Standardeingabe wurde kein Passwort übergeben</translation>
    </message>
    <message>
        <source>Send the password, followed by a newline</source>
        <translation>Übergeben Sie das Passwort, gefolgt von einem Zeilenumbruch</translation>
    </message>
    <message>
        <source>quoratectl: Connected with a warning: </source>
        <translation>quoratectl: Verbunden, mit einer Warnung: </translation>
    </message>
    <message>
        <source>The certificate is not trusted</source>
        <translation>Dem Zertifikat wird nicht vertraut</translation>
    </message>
    <message>
        <source>No password is saved for this cluster</source>
        <translation>Für diesen Cluster ist kein Passwort gespeichert</translation>
    </message>
    <message>
        <source>Sign in with --user NAME --password-stdin</source>
        <translation>Melden Sie sich mit --user NAME --password-stdin an</translation>
    </message>
    <message>
        <source>The cluster file now specifies a different certificate (%1):</source>
        <translation>Die Clusterdatei nennt jetzt ein anderes Zertifikat (%1):</translation>
    </message>
    <message>
        <source>%1 presents a certificate that is not trusted yet:</source>
        <translation>%1 verwendet ein Zertifikat, dem noch nicht vertraut wird:</translation>
    </message>
    <message>
        <source>  subject  %1</source>
        <translation>  Inhaber     %1</translation>
    </message>
    <message>
        <source>  issuer   %1</source>
        <translation>  Aussteller  %1</translation>
    </message>
    <message>
        <source>  names    %1</source>
        <translation>  Namen       %1</translation>
    </message>
    <message>
        <source>  valid    %1 to %2</source>
        <translation>  Gültig      %1 bis %2</translation>
    </message>
    <message>
        <source>  key      %1</source>
        <translation>  Schlüssel   %1</translation>
    </message>
    <message>
        <source>To trust it, run the command again with --accept-certificate SHA256.</source>
        <translation>Um ihm zu vertrauen, wiederholen Sie den Befehl mit --accept-certificate SHA256.</translation>
    </message>
    <message>
        <source>Verify the fingerprint on the node, then run the command again with --accept-certificate SHA256.</source>
        <translation>Prüfen Sie den Fingerabdruck auf dem Knoten und wiederholen Sie den Befehl mit --accept-certificate SHA256.</translation>
    </message>
    <message>
        <source>%1 can only be used with one of these options: %2</source>
        <translation>%1 ist nur mit einer dieser Optionen möglich: %2</translation>
    </message>
    <message>
        <source>For a connected cluster, change the namespace with quoratectl cluster lease-namespace NAME</source>
        <translation>Bei einem verbundenen Cluster ändern Sie den Namespace mit quoratectl cluster lease-namespace NAME</translation>
    </message>
    <message>
        <source>&quot;%1&quot; has no value. Provide one with --secret ID=FILE</source>
        <translation>„%1“ hat keinen Wert. Geben Sie ihn mit --secret ID=FILE an</translation>
    </message>
    <message>
        <source>The host key of %1 is unknown. Its fingerprint is %2</source>
        <translation>Der Hostschlüssel von %1 ist unbekannt. Sein Fingerabdruck ist %2</translation>
    </message>
    <message>
        <source>Verify the fingerprint, then accept it in an interactive terminal or add it to your known_hosts file</source>
        <translation>Prüfen Sie den Fingerabdruck. Akzeptieren Sie ihn dann in einem interaktiven Terminal oder tragen Sie ihn in known_hosts ein</translation>
    </message>
    <message>
        <source>%1 rejected the response to &quot;%2&quot;</source>
        <translation>%1 hat die Eingabe zu „%2“ abgelehnt</translation>
    </message>
    <message>
        <source>%1 prompted &quot;%2&quot;, and no response was given</source>
        <translation>%1 hat „%2“ abgefragt, aber keine Eingabe erhalten</translation>
    </message>
    <message>
        <source>Run the command again to retry</source>
        <translation>Führen Sie den Befehl erneut aus</translation>
    </message>
    <message>
        <source>Authentication failed. Signing in to %1:</source>
        <translation>Authentifizierung fehlgeschlagen. Anmeldung bei %1:</translation>
    </message>
    <message>
        <source>Signing in to %1:</source>
        <translation>Anmeldung bei %1:</translation>
    </message>
    <message>
        <source>Run the command in an interactive terminal, or provide a password with --password-stdin</source>
        <translation>Führen Sie den Befehl in einem interaktiven Terminal aus oder übergeben Sie ein Passwort mit --password-stdin</translation>
    </message>
    <message>
        <source>Check the password on standard input</source>
        <translation>Prüfen Sie das Passwort auf der Standardeingabe</translation>
    </message>
    <message>
        <source>CipherTrust Manager, online in place (practice)</source>
        <translation>CipherTrust Manager, Online-Upgrade (Übung)</translation>
    </message>
    <message>
        <source>The cluster stays available. The first node locks the shared database for less than 30 s, and any node may return errors during that time. Each node is unavailable to its clients for 10 minutes or more.</source>
        <translation>Der Cluster bleibt verfügbar. Der erste Knoten sperrt die gemeinsame Datenbank für weniger als 30 s; in dieser Zeit kann jeder Knoten Fehler melden. Jeder Knoten ist für seine Clients 10 Minuten oder länger nicht verfügbar.</translation>
    </message>
    <message>
        <source>No rollback is needed until the first node has installed the package. After that, the only way to roll back is to rebuild the cluster on the old version and restore the backup from this run. A backup of the new version cannot be restored on the old one.</source>
        <translation>Bis der erste Knoten das Paket installiert hat, ist kein Rollback nötig. Danach ist ein Rollback nur möglich, indem Sie den Cluster mit der alten Version neu aufbauen und die Sicherung dieses Laufs wiederherstellen. Eine Sicherung der neuen Version lässt sich auf der alten nicht wiederherstellen.</translation>
    </message>
    <message>
        <source>All nodes are operating normally</source>
        <translation>Alle Knoten arbeiten normal</translation>
    </message>
    <message>
        <source>Remove any obsolete members, then repair the nodes that are not ready.</source>
        <translation>Entfernen Sie veraltete Mitglieder und reparieren Sie dann die Knoten, die nicht bereit sind.</translation>
    </message>
    <message>
        <source>The cluster tolerates one node going offline</source>
        <translation>Der Cluster verkraftet den Ausfall eines Knotens</translation>
    </message>
    <message>
        <source>Return the missing nodes to service, or lower the reserve.</source>
        <translation>Nehmen Sie die fehlenden Knoten wieder in Betrieb oder verringern Sie die Reserve.</translation>
    </message>
    <message>
        <source>The nodes agree on members and leader</source>
        <translation>Die Knoten sind sich über Mitglieder und Leader einig</translation>
    </message>
    <message>
        <source>Remove obsolete members, and rejoin inactive ones.</source>
        <translation>Entfernen Sie veraltete Mitglieder und lassen Sie inaktive neu beitreten.</translation>
    </message>
    <message>
        <source>No other operation is in progress</source>
        <translation>Es läuft kein anderer Vorgang</translation>
    </message>
    <message>
        <source>Wait for the other operation to finish.</source>
        <translation>Warten Sie, bis der andere Vorgang abgeschlossen ist.</translation>
    </message>
    <message>
        <source>Correct the error that the node reports.</source>
        <translation>Beheben Sie den Fehler, den der Knoten meldet.</translation>
    </message>
    <message>
        <source>The last installation passed verification</source>
        <translation>Die letzte Installation wurde erfolgreich verifiziert</translation>
    </message>
    <message>
        <source>Do not install over it. Contact the vendor.</source>
        <translation>Installieren Sie nicht darüber. Wenden Sie sich an den Hersteller.</translation>
    </message>
    <message>
        <source>The upgrade path is tested (one minor version at a time)</source>
        <translation>Der Upgradepfad ist getestet (jeweils eine Nebenversion)</translation>
    </message>
    <message>
        <source>Upgrade the whole cluster to the intermediate minor version first.</source>
        <translation>Aktualisieren Sie zuerst den ganzen Cluster auf die dazwischenliegende Nebenversion.</translation>
    </message>
    <message>
        <source>The package is staged and verified on every node</source>
        <translation>Das Paket ist überall bereitgestellt und verifiziert</translation>
    </message>
    <message>
        <source>Stage the package. Its SHA-256 must be the same on every node.</source>
        <translation>Stellen Sie das Paket bereit. Sein SHA-256 muss auf allen Knoten gleich sein.</translation>
    </message>
    <message>
        <source>12 GB of disk space is free in addition to the package</source>
        <translation>Zusätzlich zum Paket sind 12 GB Speicherplatz frei</translation>
    </message>
    <message>
        <source>Free up disk space on the node, for example by removing old packages, backups and logs.</source>
        <translation>Geben Sie auf dem Knoten Speicherplatz frei, etwa indem Sie alte Pakete, Sicherungen und Protokolle entfernen.</translation>
    </message>
    <message>
        <source>The backup and its key are downloaded</source>
        <translation>Die Sicherung und ihr Schlüssel sind heruntergeladen</translation>
    </message>
    <message>
        <source>Create the backup again. It cannot be restored without its key.</source>
        <translation>Erstellen Sie die Sicherung neu. Ohne ihren Schlüssel lässt sie sich nicht wiederherstellen.</translation>
    </message>
    <message>
        <source>The number of voters is odd</source>
        <translation>Die Zahl der stimmberechtigten Knoten ist ungerade</translation>
    </message>
    <message>
        <source>Add or remove a node after the upgrade.</source>
        <translation>Fügen Sie nach dem Upgrade einen Knoten hinzu oder entfernen Sie einen.</translation>
    </message>
    <message>
        <source>This is expected if you are continuing an upgrade. Finish it soon, because mixed versions can cause errors.</source>
        <translation>Das ist zu erwarten, wenn Sie ein Upgrade fortsetzen. Schließen Sie es bald ab, da gemischte Versionen Fehler verursachen können.</translation>
    </message>
    <message>
        <source>Create and download a backup and its key</source>
        <translation>Sicherung erstellen und mit Schlüssel herunterladen</translation>
    </message>
    <message>
        <source>Check the cluster</source>
        <translation>Cluster prüfen</translation>
    </message>
    <message>
        <source>Quorum check</source>
        <translation>Quorumprüfung</translation>
    </message>
    <message>
        <source>Install the package</source>
        <translation>Paket installieren</translation>
    </message>
    <message>
        <source>Quorum check before the restart</source>
        <translation>Quorumprüfung vor dem Neustart</translation>
    </message>
    <message>
        <source>Restart the node</source>
        <translation>Knoten neu starten</translation>
    </message>
    <message>
        <source>Wait for the node to be ready</source>
        <translation>Warten, bis der Knoten bereit ist</translation>
    </message>
    <message>
        <source>Wait for all nodes to be ready</source>
        <translation>Warten, bis alle Knoten bereit sind</translation>
    </message>
    <message>
        <source>Kubernetes node maintenance, one node at a time</source>
        <translation>Wartung von Kubernetes-Knoten, ein Knoten nach dem anderen</translation>
    </message>
    <message>
        <source>Pods move to other nodes. The effect on users depends on the workloads and their disruption budgets.</source>
        <translation>Pods werden auf andere Knoten verschoben. Die Auswirkung auf Benutzer hängt von den Workloads und ihren Disruption Budgets ab.</translation>
    </message>
    <message>
        <source>Until work on a node begins, uncordoning it reverts everything except the moved pods. Any work done on the node must be rolled back manually.</source>
        <translation>Bis die Arbeit an einem Knoten beginnt, macht das Entsperren alles außer dem Verschieben der Pods rückgängig. Arbeiten am Knoten müssen Sie manuell zurücksetzen.</translation>
    </message>
    <message>
        <source>Instructions for each node</source>
        <translation>Anweisungen für jeden Knoten</translation>
    </message>
    <message>
        <source>Command to run on each node (replaces the instructions)</source>
        <translation>Befehl für jeden Knoten (ersetzt die Anweisungen)</translation>
    </message>
    <message>
        <source>Delete unmanaged pods (they are not recreated)</source>
        <translation>Nicht verwaltete Pods löschen (sie werden nicht neu erstellt)</translation>
    </message>
    <message>
        <source>Delete pods with local data (emptyDir data is lost)</source>
        <translation>Pods mit lokalen Daten löschen (Daten in emptyDir gehen verloren)</translation>
    </message>
    <message>
        <source>Grace period for each pod (overrides the pod&apos;s own)</source>
        <translation>Karenzzeit je Pod (ersetzt die des Pods)</translation>
    </message>
    <message>
        <source>Timeout for draining a node</source>
        <translation>Zeitlimit für das Leeren eines Knotens</translation>
    </message>
    <message>
        <source>Node is cordoned</source>
        <translation>Der Knoten ist gesperrt</translation>
    </message>
    <message>
        <source>Every control-plane node is ready</source>
        <translation>Jeder Control-Plane-Knoten ist bereit</translation>
    </message>
    <message>
        <source>Return the node to service. Maintenance can start or continue only when every control-plane node is ready.</source>
        <translation>Nehmen Sie den Knoten wieder in Betrieb. Die Wartung kann nur beginnen oder fortgesetzt werden, wenn alle Control-Plane-Knoten bereit sind.</translation>
    </message>
    <message>
        <source>Check the network between the nodes, and wait until they all report the same members.</source>
        <translation>Prüfen Sie das Netzwerk zwischen den Knoten und warten Sie, bis alle dieselben Mitglieder melden.</translation>
    </message>
    <message>
        <source>Wait for the other operation to finish, and uncordon any nodes that are still cordoned.</source>
        <translation>Warten Sie, bis der andere Vorgang abgeschlossen ist, und entsperren Sie noch gesperrte Knoten.</translation>
    </message>
    <message>
        <source>Add or remove a control-plane node after the maintenance.</source>
        <translation>Fügen Sie nach der Wartung einen Control-Plane-Knoten hinzu oder entfernen Sie einen.</translation>
    </message>
    <message>
        <source>Cordon the node</source>
        <translation>Knoten sperren</translation>
    </message>
    <message>
        <source>Drain the node</source>
        <translation>Knoten leeren</translation>
    </message>
    <message>
        <source>Quorum check before the maintenance work</source>
        <translation>Quorumprüfung vor den Wartungsarbeiten</translation>
    </message>
    <message>
        <source>Perform the maintenance work</source>
        <translation>Wartungsarbeiten durchführen</translation>
    </message>
    <message>
        <source>{instructions}</source>
        <translation>{instructions}</translation>
    </message>
    <message>
        <source>Is the work on {node} complete, and is the node running?</source>
        <translation>Sind die Arbeiten an {node} abgeschlossen, und läuft der Knoten?</translation>
    </message>
    <message>
        <source>Run the command on the node</source>
        <translation>Befehl auf dem Knoten ausführen</translation>
    </message>
    <message>
        <source>Sign in to {node} and run: {command}</source>
        <translation>Melden Sie sich bei {node} an und führen Sie aus: {command}</translation>
    </message>
    <message>
        <source>Did the command succeed on {node}, and is the node running?</source>
        <translation>War der Befehl auf {node} erfolgreich, und läuft der Knoten?</translation>
    </message>
    <message>
        <source>Uncordon the node</source>
        <translation>Knoten entsperren</translation>
    </message>
    <message>
        <source>Verify that the node is stable</source>
        <translation>Prüfen, ob der Knoten stabil läuft</translation>
    </message>
    <message>
        <source>MSS appliance, one node at a time (practice)</source>
        <translation>MSS-Appliance, ein Knoten nach dem anderen (Übung)</translation>
    </message>
    <message>
        <source>Users cannot work with the cluster at any time during the upgrade. Schedule a maintenance window.</source>
        <translation>Benutzer können während des gesamten Upgrades nicht mit dem Cluster arbeiten. Planen Sie ein Wartungsfenster ein.</translation>
    </message>
    <message>
        <source>No rollback is needed until the first node has installed the package. After that, the only way to roll back is to restore the snapshot of every node. Never roll back a single node to an older version.</source>
        <translation>Bis der erste Knoten das Paket installiert hat, ist kein Rollback nötig. Danach ist ein Rollback nur möglich, indem Sie die Snapshots aller Knoten wiederherstellen. Setzen Sie nie einen einzelnen Knoten auf eine ältere Version zurück.</translation>
    </message>
    <message>
        <source>SSH is running on a node</source>
        <translation>SSH läuft auf einem Knoten</translation>
    </message>
    <message>
        <source>Every node is ready</source>
        <translation>Jeder Knoten ist bereit</translation>
    </message>
    <message>
        <source>Return the node to service. The upgrade can start or continue only when every node is ready.</source>
        <translation>Nehmen Sie den Knoten wieder in Betrieb. Das Upgrade kann nur beginnen oder fortgesetzt werden, wenn alle Knoten bereit sind.</translation>
    </message>
    <message>
        <source>Check the network between the nodes, and wait until they all report the same members and leader.</source>
        <translation>Prüfen Sie das Netzwerk zwischen den Knoten und warten Sie, bis alle dieselben Mitglieder und denselben Leader melden.</translation>
    </message>
    <message>
        <source>Wait for the other operation to finish, and disable automatic updates.</source>
        <translation>Warten Sie, bis der andere Vorgang abgeschlossen ist, und deaktivieren Sie automatische Updates.</translation>
    </message>
    <message>
        <source>No activation file is obsolete</source>
        <translation>Keine Aktivierungsdatei ist veraltet</translation>
    </message>
    <message>
        <source>Remove the older files on the Products tab, or users may be disconnected after the upgrade.</source>
        <translation>Entfernen Sie die älteren Dateien auf der Registerkarte „Produkte“. Sonst können Benutzer nach dem Upgrade getrennt werden.</translation>
    </message>
    <message>
        <source>Repair the node or restore its snapshot. Do not install over it.</source>
        <translation>Reparieren Sie den Knoten oder stellen Sie seinen Snapshot wieder her. Installieren Sie nicht darüber.</translation>
    </message>
    <message>
        <source>The upgrade path is supported</source>
        <translation>Der Upgradepfad wird unterstützt</translation>
    </message>
    <message>
        <source>Upgrade to an intermediate version first.</source>
        <translation>Aktualisieren Sie zuerst auf eine Zwischenversion.</translation>
    </message>
    <message>
        <source>There is enough disk space for the installation</source>
        <translation>Der Speicherplatz reicht für die Installation</translation>
    </message>
    <message>
        <source>Free up disk space on the node, for example by removing old packages and logs.</source>
        <translation>Geben Sie auf dem Knoten Speicherplatz frei, etwa indem Sie alte Pakete und Protokolle entfernen.</translation>
    </message>
    <message>
        <source>This is expected if you are continuing an upgrade. Otherwise, find out why the versions differ.</source>
        <translation>Das ist zu erwarten, wenn Sie ein Upgrade fortsetzen. Klären Sie andernfalls, warum die Versionen abweichen.</translation>
    </message>
    <message>
        <source>Every node has a snapshot</source>
        <translation>Jeder Knoten hat einen Snapshot</translation>
    </message>
    <message>
        <source>Take a snapshot of every node. Snapshots are the only way to roll back.</source>
        <translation>Erstellen Sie von jedem Knoten einen Snapshot. Nur mit Snapshots ist ein Rollback möglich.</translation>
    </message>
    <message>
        <source>Check for online updates</source>
        <translation>Nach Online-Updates suchen</translation>
    </message>
    <message>
        <source>Install the online updates</source>
        <translation>Online-Updates installieren</translation>
    </message>
    <message>
        <source>Return the node to service</source>
        <translation>Knoten wieder in Betrieb nehmen</translation>
    </message>
    <message>
        <source>Check for further online updates</source>
        <translation>Nach weiteren Online-Updates suchen</translation>
    </message>
    <message>
        <source>Quorum check before further updates</source>
        <translation>Quorumprüfung vor weiteren Updates</translation>
    </message>
    <message>
        <source>Install the new updates</source>
        <translation>Neue Updates installieren</translation>
    </message>
    <message>
        <source>Start SSH on one node</source>
        <translation>SSH auf einem Knoten starten</translation>
    </message>
    <message>
        <source>Stop SSH</source>
        <translation>SSH stoppen</translation>
    </message>
    <message>
        <source>MSS before 14, one server at a time (practice)</source>
        <translation>MSS vor 14, ein Server nach dem anderen (Übung)</translation>
    </message>
    <message>
        <source>Users cannot work with a server while it is being upgraded. Until all servers are upgraded, changes on one server are not replicated to the others.</source>
        <translation>Benutzer können einen Server während seines Upgrades nicht verwenden. Bis alle Server aktualisiert sind, werden Änderungen nicht zwischen ihnen repliziert.</translation>
    </message>
    <message>
        <source>Until the first server has installed the package, restoring replication reverts everything. After that, the only way to roll back is to restore the snapshot of every server.</source>
        <translation>Bis der erste Server das Paket installiert hat, macht das Wiederherstellen der Replikation alles rückgängig. Danach ist ein Rollback nur möglich, indem Sie die Snapshots aller Server wiederherstellen.</translation>
    </message>
    <message>
        <source>Replication is disabled</source>
        <translation>Die Replikation ist deaktiviert</translation>
    </message>
    <message>
        <source>Every server is ready</source>
        <translation>Jeder Server ist bereit</translation>
    </message>
    <message>
        <source>Return the server to service. The upgrade can start or continue only when every server is ready.</source>
        <translation>Nehmen Sie den Server wieder in Betrieb. Das Upgrade kann nur beginnen oder fortgesetzt werden, wenn alle Server bereit sind.</translation>
    </message>
    <message>
        <source>The cluster tolerates one server going offline</source>
        <translation>Der Cluster verkraftet den Ausfall eines Servers</translation>
    </message>
    <message>
        <source>Return the missing servers to service, or lower the reserve.</source>
        <translation>Nehmen Sie die fehlenden Server wieder in Betrieb oder verringern Sie die Reserve.</translation>
    </message>
    <message>
        <source>The servers agree on the members</source>
        <translation>Die Server melden dieselben Mitglieder</translation>
    </message>
    <message>
        <source>Check the network between the servers.</source>
        <translation>Prüfen Sie das Netzwerk zwischen den Servern.</translation>
    </message>
    <message>
        <source>No server reports an error</source>
        <translation>Kein Server meldet einen Fehler</translation>
    </message>
    <message>
        <source>Correct the error that the server reports.</source>
        <translation>Beheben Sie den Fehler, den der Server meldet.</translation>
    </message>
    <message>
        <source>Repair the server or restore its snapshot. Do not install over it.</source>
        <translation>Reparieren Sie den Server oder stellen Sie seinen Snapshot wieder her. Installieren Sie nicht darüber.</translation>
    </message>
    <message>
        <source>The package is staged and verified on every server</source>
        <translation>Das Paket ist auf jedem Server bereitgestellt und verifiziert</translation>
    </message>
    <message>
        <source>Stage the package. Its SHA-256 must be the same on every server.</source>
        <translation>Stellen Sie das Paket bereit. Sein SHA-256 muss auf allen Servern gleich sein.</translation>
    </message>
    <message>
        <source>Free up disk space on the server, for example by removing old packages and logs.</source>
        <translation>Geben Sie auf dem Server Speicherplatz frei, etwa indem Sie alte Pakete und Protokolle entfernen.</translation>
    </message>
    <message>
        <source>All servers run the same version</source>
        <translation>Alle Server haben dieselbe Version</translation>
    </message>
    <message>
        <source>Disable replication (replicas first)</source>
        <translation>Replikation deaktivieren (Replikate zuerst)</translation>
    </message>
    <message>
        <source>Check the servers</source>
        <translation>Server prüfen</translation>
    </message>
    <message>
        <source>Drain the server</source>
        <translation>Server leeren</translation>
    </message>
    <message>
        <source>Restart the server</source>
        <translation>Server neu starten</translation>
    </message>
    <message>
        <source>Return the server to service</source>
        <translation>Server wieder in Betrieb nehmen</translation>
    </message>
    <message>
        <source>Wait for the server to be ready</source>
        <translation>Warten, bis der Server bereit ist</translation>
    </message>
    <message>
        <source>Wait for all servers to be ready</source>
        <translation>Warten, bis alle Server bereit sind</translation>
    </message>
    <message>
        <source>Restore replication (primary first)</source>
        <translation>Replikation wiederherstellen (Primärserver zuerst)</translation>
    </message>
    <message>
        <source>HTTPS port</source>
        <translation>HTTPS-Port</translation>
    </message>
    <message>
        <source>A password of your choice for the backup key (restoring a backup needs this password)</source>
        <translation>Ein Passwort Ihrer Wahl für den Sicherungsschlüssel (die Wiederherstellung einer Sicherung braucht dieses Passwort)</translation>
    </message>
    <message>
        <source>Downgrade a CipherTrust Manager and erase its data</source>
        <translation>Downgrade eines CipherTrust Manager mit Löschung seiner Daten</translation>
    </message>
    <message>
        <source>The downgrade erases all keys, accounts and settings. Only the backup files on the appliance remain. The operating system and the HSM drivers are not downgraded, so use the appliance for tests only afterwards, never in production.</source>
        <translation>Das Downgrade löscht alle Schlüssel, Konten und Einstellungen. Nur die Sicherungsdateien auf der Appliance bleiben erhalten. Betriebssystem und HSM-Treiber bleiben auf dem neueren Stand; verwenden Sie die Appliance danach nur für Tests, nie produktiv.</translation>
    </message>
    <message>
        <source>The erased data can be recovered only by upgrading again and restoring the backup that this run took. That backup cannot be restored on the older version.</source>
        <translation>Die gelöschten Daten lassen sich nur zurückholen, indem Sie das Upgrade wiederholen und die Sicherung dieses Laufs wiederherstellen. Auf der älteren Version kann diese Sicherung nicht wiederhergestellt werden.</translation>
    </message>
    <message>
        <source>Only a single appliance that is not in a cluster can be downgraded.</source>
        <translation>Ein Downgrade ist nur für eine einzelne Appliance möglich, die zu keinem Cluster gehört.</translation>
    </message>
    <message>
        <source>How long a node must stay healthy before the run continues (at least 10 s)</source>
        <translation>Wie lange ein Knoten stabil laufen muss, bevor der Lauf fortfährt (mindestens 10 s)</translation>
    </message>
    <message>
        <source>The node is ready</source>
        <translation>Der Knoten ist bereit</translation>
    </message>
    <message>
        <source>Repair the node before you continue.</source>
        <translation>Reparieren Sie den Knoten, bevor Sie fortfahren.</translation>
    </message>
    <message>
        <source>No other maintenance is in progress</source>
        <translation>Es läuft keine andere Wartung</translation>
    </message>
    <message>
        <source>Wait until the other maintenance has finished.</source>
        <translation>Warten Sie, bis die andere Wartung beendet ist.</translation>
    </message>
    <message>
        <source>The package is staged on every node</source>
        <translation>Das Paket ist auf jedem Knoten bereitgestellt</translation>
    </message>
    <message>
        <source>Stage the package on every node.</source>
        <translation>Stellen Sie das Paket auf jedem Knoten bereit.</translation>
    </message>
    <message>
        <source>A backup and its key are downloaded before the first change</source>
        <translation>Vor der ersten Änderung werden eine Sicherung und ihr Schlüssel heruntergeladen</translation>
    </message>
    <message>
        <source>Create a new backup.</source>
        <translation>Erstellen Sie eine neue Sicherung.</translation>
    </message>
    <message>
        <source>Download a backup and its key</source>
        <translation>Sicherung und ihren Schlüssel herunterladen</translation>
    </message>
    <message>
        <source>Run ks_downgrade.sh</source>
        <translation>ks_downgrade.sh ausführen</translation>
    </message>
    <message>
        <source>Set up the appliance again</source>
        <translation>Appliance neu einrichten</translation>
    </message>
    <message>
        <source>The web console shows version {target-version}.</source>
        <translation>Die Webkonsole zeigt die Version {target-version}.</translation>
    </message>
    <message>
        <source>If the output of ks_downgrade.sh asks for a reboot, reboot {first-node} now. Then sign in to the web console with the factory password, and create the account that Quorate uses again, with its former password. If the appliance has a new certificate, connect it again in Quorate and accept that certificate.</source>
        <translation>Wenn die Ausgabe von ks_downgrade.sh einen Neustart verlangt, starten Sie {first-node} jetzt neu. Melden Sie sich dann mit dem Werkspasswort an der Webkonsole an, und legen Sie das von Quorate verwendete Konto mit seinem bisherigen Passwort wieder an. Wenn die Appliance ein neues Zertifikat hat, verbinden Sie sie in Quorate erneut und nehmen Sie dieses Zertifikat an.</translation>
    </message>
    <message>
        <source>Can the account that Quorate uses sign in again?</source>
        <translation>Kann sich das von Quorate verwendete Konto wieder anmelden?</translation>
    </message>
    <message>
        <source>Wait until the services have started</source>
        <translation>Warten, bis die Dienste gestartet sind</translation>
    </message>
    <message>
        <source>Upgrade a CipherTrust Manager cluster offline with cmupdate</source>
        <translation>Offline-Upgrade eines CipherTrust-Manager-Clusters mit cmupdate</translation>
    </message>
    <message>
        <source>cmupdate switches off the REST API of all nodes, so clients cannot use the cluster during part of the upgrade.</source>
        <translation>cmupdate schaltet die REST-API aller Knoten ab; Clients können den Cluster daher während eines Teils des Upgrades nicht nutzen.</translation>
    </message>
    <message>
        <source>Nothing has to be undone until cmupdate upgrade starts. After that, going back means a factory reset, an upgrade to the old version, and a restore of the backup that this run took. A backup of the new version cannot be restored on the old one.</source>
        <translation>Bis cmupdate upgrade startet, ist nichts rückgängig zu machen. Danach erfordert ein Rollback ein Zurücksetzen auf Werkseinstellungen, ein Upgrade auf die alte Version und die Wiederherstellung der Sicherung dieses Laufs. Eine Sicherung der neuen Version kann auf der alten nicht wiederhergestellt werden.</translation>
    </message>
    <message>
        <source>This method is for a cluster of two or more nodes.</source>
        <translation>Diese Methode ist für Cluster mit mindestens zwei Knoten.</translation>
    </message>
    <message>
        <source>Version to install, such as 2.11.0</source>
        <translation>Zu installierende Version, etwa 2.11.0</translation>
    </message>
    <message>
        <source>The clients of the cluster are stopped</source>
        <translation>Die Clients des Clusters sind angehalten</translation>
    </message>
    <message>
        <source>Audit records are written to the database</source>
        <translation>Audit-Einträge werden in die Datenbank geschrieben</translation>
    </message>
    <message>
        <source>Repair or rejoin the nodes that are not ready, and remove obsolete members.</source>
        <translation>Reparieren Sie die Knoten, die nicht bereit sind, oder lassen Sie sie neu beitreten, und entfernen Sie veraltete Mitglieder.</translation>
    </message>
    <message>
        <source>The nodes agree on the state of the cluster</source>
        <translation>Die Knoten sind sich über den Zustand des Clusters einig</translation>
    </message>
    <message>
        <source>Check the network between the nodes, and that you listed every member once.</source>
        <translation>Prüfen Sie das Netz zwischen den Knoten und ob Sie jedes Mitglied einmal angegeben haben.</translation>
    </message>
    <message>
        <source>Every node has 12 GB free in addition to the archive</source>
        <translation>Jeder Knoten hat neben dem Archiv 12 GB frei</translation>
    </message>
    <message>
        <source>Delete old archives and backups from the node.</source>
        <translation>Löschen Sie alte Archive und Sicherungen vom Knoten.</translation>
    </message>
    <message>
        <source>Bring all nodes to one version with the online or the rebuild method first.</source>
        <translation>Bringen Sie zuerst alle Knoten mit der Online-Methode oder durch Neuaufbau auf dieselbe Version.</translation>
    </message>
    <message>
        <source>Check that every member is ready</source>
        <translation>Prüfen, ob jedes Mitglied bereit ist</translation>
    </message>
    <message>
        <source>Check where audit records are stored</source>
        <translation>Prüfen, wo Audit-Einträge gespeichert werden</translation>
    </message>
    <message>
        <source>Stop writing audit records to the database</source>
        <translation>Audit-Einträge nicht mehr in die Datenbank schreiben</translation>
    </message>
    <message>
        <source>cmupdate refuses a cluster that writes audit records to its database. On one node, run: ksctl properties modify --name ENABLE_RECORDS_DB_STORE --value false</source>
        <translation>cmupdate lehnt einen Cluster ab, der Audit-Einträge in seine Datenbank schreibt. Führen Sie auf einem Knoten aus: ksctl properties modify --name ENABLE_RECORDS_DB_STORE --value false</translation>
    </message>
    <message>
        <source>Is the property false now?</source>
        <translation>Ist die Eigenschaft jetzt false?</translation>
    </message>
    <message>
        <source>Install cmupdate on your computer</source>
        <translation>cmupdate auf Ihrem Computer installieren</translation>
    </message>
    <message>
        <source>cmupdate lists the commands prepare and upgrade.</source>
        <translation>cmupdate nennt die Befehle prepare und upgrade.</translation>
    </message>
    <message>
        <source>Download cmupdate for your operating system and the archive of version {target-version} from the Thales support portal. Rename the program to cmupdate, and run it once with full privileges. On macOS, you may have to allow it under Security &amp; Privacy. It needs the ssh command (Windows 10 or later; PuTTY does not work), so log in once as ksadmin to each of these nodes and accept its host key: {nodes}</source>
        <translation>Laden Sie cmupdate für Ihr Betriebssystem und das Archiv der Version {target-version} aus dem Supportportal von Thales herunter. Benennen Sie das Programm in cmupdate um, und führen Sie es einmal mit vollen Rechten aus. Unter macOS müssen Sie es möglicherweise unter „Sicherheit &amp; Datenschutz“ erlauben. Es benötigt den Befehl ssh (ab Windows 10; PuTTY funktioniert nicht). Melden Sie sich daher an jedem dieser Knoten einmal als ksadmin an, und nehmen Sie seinen Hostschlüssel an: {nodes}</translation>
    </message>
    <message>
        <source>Does cmupdate run, and does ssh know every node?</source>
        <translation>Läuft cmupdate, und kennt ssh jeden Knoten?</translation>
    </message>
    <message>
        <source>Run cmupdate prepare</source>
        <translation>cmupdate prepare ausführen</translation>
    </message>
    <message>
        <source>Before you answer y, check that cmupdate lists exactly these nodes: {nodes}. Its log is in the current folder.</source>
        <translation>Prüfen Sie vor der Antwort y, ob cmupdate genau diese Knoten nennt: {nodes}. Sein Protokoll liegt im aktuellen Ordner.</translation>
    </message>
    <message>
        <source>KEY is the private key of ksadmin (separate several with commas), and ARCHIVE is the upgrade file. The upload can take long; the file grows in the home folder of ksadmin on each node. Correct any problem that is reported, and run the command again. If the signature cannot be verified, download the archive again. Run: cmupdate prepare --identities KEY --nodes {first-address} --file ARCHIVE --all</source>
        <translation>KEY ist der private Schlüssel von ksadmin (mehrere durch Kommas trennen), ARCHIVE die Upgrade-Datei. Das Hochladen kann lange dauern; die Datei wächst auf jedem Knoten im Home-Ordner von ksadmin. Beheben Sie jedes gemeldete Problem, und wiederholen Sie den Befehl. Wenn die Signatur nicht geprüft werden kann, laden Sie das Archiv erneut herunter. Führen Sie aus: cmupdate prepare --identities KEY --nodes {first-address} --file ARCHIVE --all</translation>
    </message>
    <message>
        <source>Did cmupdate prepare finish without a problem?</source>
        <translation>Wurde cmupdate prepare ohne Probleme beendet?</translation>
    </message>
    <message>
        <source>Check that the archive is on the node</source>
        <translation>Prüfen, ob das Archiv auf dem Knoten liegt</translation>
    </message>
    <message>
        <source>Stop the clients</source>
        <translation>Clients anhalten</translation>
    </message>
    <message>
        <source>Stop as much of the traffic to the cluster as you can.</source>
        <translation>Stoppen Sie den Datenverkehr zum Cluster so weit wie möglich.</translation>
    </message>
    <message>
        <source>Are the clients stopped?</source>
        <translation>Sind die Clients angehalten?</translation>
    </message>
    <message>
        <source>Run cmupdate upgrade</source>
        <translation>cmupdate upgrade ausführen</translation>
    </message>
    <message>
        <source>Before you answer y, check that cmupdate lists exactly these nodes: {nodes}.</source>
        <translation>Prüfen Sie vor der Antwort y, ob cmupdate genau diese Knoten nennt: {nodes}.</translation>
    </message>
    <message>
        <source>Use the same KEY and ARCHIVE as before. cmupdate switches off the REST API, upgrades every node, and switches the API on again. Run: cmupdate upgrade --identities KEY --nodes {first-address} --file ARCHIVE --all</source>
        <translation>Verwenden Sie KEY und ARCHIVE wie zuvor. cmupdate schaltet die REST-API ab, aktualisiert jeden Knoten und schaltet die API wieder ein. Führen Sie aus: cmupdate upgrade --identities KEY --nodes {first-address} --file ARCHIVE --all</translation>
    </message>
    <message>
        <source>Has cmupdate upgrade finished?</source>
        <translation>Ist cmupdate upgrade beendet?</translation>
    </message>
    <message>
        <source>Wait until every node runs the new version</source>
        <translation>Warten, bis auf jedem Knoten die neue Version läuft</translation>
    </message>
    <message>
        <source>Write audit records to the database again</source>
        <translation>Audit-Einträge wieder in die Datenbank schreiben</translation>
    </message>
    <message>
        <source>Audit records were written to the database before this upgrade. If you still need that, run on one node: ksctl properties modify --name ENABLE_RECORDS_DB_STORE --value true</source>
        <translation>Vor diesem Upgrade wurden Audit-Einträge in die Datenbank geschrieben. Wenn Sie das weiterhin benötigen, führen Sie auf einem Knoten aus: ksctl properties modify --name ENABLE_RECORDS_DB_STORE --value true</translation>
    </message>
    <message>
        <source>Is the property set as you need it?</source>
        <translation>Ist die Eigenschaft wie gewünscht gesetzt?</translation>
    </message>
    <message>
        <source>Start the clients again</source>
        <translation>Clients wieder starten</translation>
    </message>
    <message>
        <source>If every node is ready, let the clients use the cluster again.</source>
        <translation>Wenn jeder Knoten bereit ist, lassen Sie die Clients den Cluster wieder nutzen.</translation>
    </message>
    <message>
        <source>Are the clients running?</source>
        <translation>Laufen die Clients?</translation>
    </message>
    <message>
        <source>Upgrade a CipherTrust Manager cluster online</source>
        <translation>Online-Upgrade eines CipherTrust-Manager-Clusters</translation>
    </message>
    <message>
        <source>The cluster serves throughout, but clients must cope without each node for 10 minutes or more. The first node locks the shared database for up to 30 seconds, during which any node may respond slowly or with errors. Nodes of different versions behave differently, so finish the run without long pauses.</source>
        <translation>Der Cluster bleibt durchgehend verfügbar, aber Clients müssen 10 Minuten oder länger ohne den jeweiligen Knoten auskommen. Der erste Knoten sperrt die gemeinsame Datenbank für bis zu 30 Sekunden; in dieser Zeit kann jeder Knoten langsam oder mit Fehlern antworten. Knoten verschiedener Versionen verhalten sich unterschiedlich; schließen Sie den Lauf daher ohne lange Pausen ab.</translation>
    </message>
    <message>
        <source>Nothing has to be undone until ks_upgrade.sh starts. After that, going back means a factory reset, an upgrade to the old version, and a restore of the backup that this run took. A backup of the new version cannot be restored on the old one.</source>
        <translation>Bis ks_upgrade.sh startet, ist nichts rückgängig zu machen. Danach erfordert ein Rollback ein Zurücksetzen auf Werkseinstellungen, ein Upgrade auf die alte Version und die Wiederherstellung der Sicherung dieses Laufs. Eine Sicherung der neuen Version kann auf der alten nicht wiederhergestellt werden.</translation>
    </message>
    <message>
        <source>The cluster stays available without one node</source>
        <translation>Der Cluster bleibt ohne einen Knoten verfügbar</translation>
    </message>
    <message>
        <source>Restore the unavailable nodes, or lower the reserve.</source>
        <translation>Stellen Sie die nicht verfügbaren Knoten wieder her oder verringern Sie die Reserve.</translation>
    </message>
    <message>
        <source>This is expected when you continue an interrupted upgrade.</source>
        <translation>Das ist zu erwarten, wenn Sie ein unterbrochenes Upgrade fortsetzen.</translation>
    </message>
    <message>
        <source>Check the free disk space</source>
        <translation>Freien Speicherplatz prüfen</translation>
    </message>
    <message>
        <source>Check that the node can go offline</source>
        <translation>Prüfen, ob der Knoten offline gehen kann</translation>
    </message>
    <message>
        <source>Run ks_upgrade.sh</source>
        <translation>ks_upgrade.sh ausführen</translation>
    </message>
    <message>
        <source>Reboot the node</source>
        <translation>Knoten neu starten</translation>
    </message>
    <message>
        <source>Run the final cluster check</source>
        <translation>Cluster abschließend prüfen</translation>
    </message>
    <message>
        <source>Upgrade a CipherTrust Manager cluster by rebuilding it</source>
        <translation>Upgrade eines CipherTrust-Manager-Clusters durch Neuaufbau</translation>
    </message>
    <message>
        <source>The cluster is taken apart and rebuilt from its first node, and the other nodes lose their own data when they join. Clients must be blocked throughout, because any change that they make in the meantime can be lost.</source>
        <translation>Der Cluster wird aufgelöst und von seinem ersten Knoten aus neu aufgebaut; die anderen Knoten verlieren beim Beitritt ihre eigenen Daten. Die Clients müssen durchgehend gesperrt sein, weil jede ihrer Änderungen in dieser Zeit verloren gehen kann.</translation>
    </message>
    <message>
        <source>Until ks_upgrade.sh starts, cancelling the run rebuilds the cluster on the old version. After that, a node can join only once it is upgraded, and going back means a factory reset and a restore of the backup that this run took.</source>
        <translation>Bis ks_upgrade.sh startet, baut ein Abbruch den Cluster auf der alten Version wieder auf. Danach kann ein Knoten erst nach seinem Upgrade beitreten, und ein Rollback erfordert ein Zurücksetzen auf Werkseinstellungen und die Wiederherstellung der Sicherung dieses Laufs.</translation>
    </message>
    <message>
        <source>All nodes use the same HSM partition</source>
        <translation>Alle Knoten verwenden dieselbe HSM-Partition</translation>
    </message>
    <message>
        <source>The clients are blocked</source>
        <translation>Die Clients sind gesperrt</translation>
    </message>
    <message>
        <source>The node is removed from the cluster</source>
        <translation>Der Knoten ist aus dem Cluster entfernt</translation>
    </message>
    <message>
        <source>The cluster is deleted</source>
        <translation>Der Cluster ist gelöscht</translation>
    </message>
    <message>
        <source>Cluster address, port and public address of the node</source>
        <translation>Clusteradresse, Port und öffentliche Adresse des Knotens</translation>
    </message>
    <message>
        <source>Record the node&apos;s addresses</source>
        <translation>Adressen des Knotens erfassen</translation>
    </message>
    <message>
        <source>Block the clients</source>
        <translation>Clients sperren</translation>
    </message>
    <message>
        <source>In your network, block all clients from reaching these nodes: {nodes}. This computer and the nodes themselves must keep their access. Any change that a client makes from now on can be lost.</source>
        <translation>Sperren Sie in Ihrem Netzwerk den Zugriff aller Clients auf diese Knoten: {nodes}. Dieser Computer und die Knoten selbst müssen ihren Zugriff behalten. Jede Änderung, die ein Client ab jetzt vornimmt, kann verloren gehen.</translation>
    </message>
    <message>
        <source>Are all clients blocked?</source>
        <translation>Sind alle Clients gesperrt?</translation>
    </message>
    <message>
        <source>Remove the node, and delete its cluster configuration</source>
        <translation>Knoten entfernen und seine Clusterkonfiguration löschen</translation>
    </message>
    <message>
        <source>Delete the cluster</source>
        <translation>Cluster löschen</translation>
    </message>
    <message>
        <source>Create the new cluster</source>
        <translation>Neuen Cluster anlegen</translation>
    </message>
    <message>
        <source>Join the new cluster</source>
        <translation>Dem neuen Cluster beitreten</translation>
    </message>
    <message>
        <source>Wait until every node is ready</source>
        <translation>Warten, bis jeder Knoten bereit ist</translation>
    </message>
    <message>
        <source>Unblock the clients</source>
        <translation>Clients entsperren</translation>
    </message>
    <message>
        <source>Check that the cluster page lists all of these nodes as ready: {nodes}. Only then let the clients reach them again.</source>
        <translation>Prüfen Sie, ob die Clusterseite alle diese Knoten als bereit anzeigt: {nodes}. Geben Sie den Zugriff der Clients erst dann wieder frei.</translation>
    </message>
    <message>
        <source>Can the clients reach the cluster again?</source>
        <translation>Erreichen die Clients den Cluster wieder?</translation>
    </message>
    <message>
        <source>Upgrade an unclustered CipherTrust Manager</source>
        <translation>Upgrade eines einzelnen CipherTrust Manager</translation>
    </message>
    <message>
        <source>Clients cannot use the appliance during the upgrade and the reboot, which can take 10 minutes or more.</source>
        <translation>Während des Upgrades und des Neustarts, die 10 Minuten oder länger dauern können, ist die Appliance für Clients nicht verfügbar.</translation>
    </message>
    <message>
        <source>This method is for a single appliance that is not in a cluster.</source>
        <translation>Diese Methode ist für eine einzelne Appliance, die zu keinem Cluster gehört.</translation>
    </message>
    <message>
        <source>Client URL of the local member on each node</source>
        <translation>Client-URL des lokalen Mitglieds auf jedem Knoten</translation>
    </message>
    <message>
        <source>Path of the CA certificate on the nodes (for TLS)</source>
        <translation>Pfad des CA-Zertifikats auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Path of the client certificate on the nodes (for TLS)</source>
        <translation>Pfad des Client-Zertifikats auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Path of the client certificate&apos;s key on the nodes (for TLS)</source>
        <translation>Pfad des Schlüssels zum Client-Zertifikat auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Name of the systemd service</source>
        <translation>Name des systemd-Dienstes</translation>
    </message>
    <message>
        <source>Patch the operating system of the etcd hosts and reboot</source>
        <translation>Betriebssystem der etcd-Hosts aktualisieren und neu starten</translation>
    </message>
    <message>
        <source>The cluster serves throughout. Clients of the member that restarts have to reconnect, and writes pause briefly when the leader changes. etcd itself is held at its current version.</source>
        <translation>Der Cluster bleibt durchgehend verfügbar. Clients des neu startenden Mitglieds müssen sich neu verbinden, und beim Führungswechsel stocken Schreibzugriffe kurz. etcd selbst bleibt auf seiner aktuellen Version.</translation>
    </message>
    <message>
        <source>Quorate cannot undo updates of the operating system. /var/log/apt/history.log on each node lists the former versions.</source>
        <translation>Quorate kann Updates des Betriebssystems nicht zurücknehmen. /var/log/apt/history.log nennt auf jedem Knoten die früheren Versionen.</translation>
    </message>
    <message>
        <source>How long a node must stay healthy before the next one starts (at least 10 s)</source>
        <translation>Wie lange ein Knoten stabil bleiben muss, bevor der nächste beginnt (mindestens 10 s)</translation>
    </message>
    <message>
        <source>Repair the nodes that are not ready before you continue.</source>
        <translation>Reparieren Sie die Knoten, die nicht bereit sind, bevor Sie fortfahren.</translation>
    </message>
    <message>
        <source>Every node has 1 GB of free disk space</source>
        <translation>Jeder Knoten hat 1 GB freien Speicherplatz</translation>
    </message>
    <message>
        <source>Free some disk space on the node.</source>
        <translation>Schaffen Sie Speicherplatz auf dem Knoten.</translation>
    </message>
    <message>
        <source>The number of etcd members is odd</source>
        <translation>Die Zahl der etcd-Mitglieder ist ungerade</translation>
    </message>
    <message>
        <source>Add or remove a member afterwards.</source>
        <translation>Fügen Sie danach ein Mitglied hinzu, oder entfernen Sie eines.</translation>
    </message>
    <message>
        <source>Check that a restart will not change the version</source>
        <translation>Prüfen, dass ein Neustart die Version nicht ändert</translation>
    </message>
    <message>
        <source>Move the leadership to another member</source>
        <translation>Führung an ein anderes Mitglied übergeben</translation>
    </message>
    <message>
        <source>Install operating system updates</source>
        <translation>Updates des Betriebssystems installieren</translation>
    </message>
    <message>
        <source>Wait until the node is healthy</source>
        <translation>Warten, bis der Knoten fehlerfrei läuft</translation>
    </message>
    <message>
        <source>Restart etcd, one member at a time</source>
        <translation>etcd neu starten, ein Mitglied nach dem anderen</translation>
    </message>
    <message>
        <source>The cluster serves throughout. Clients of the member that restarts have to reconnect, and writes pause briefly when the leader changes.</source>
        <translation>Der Cluster bleibt durchgehend verfügbar. Clients des neu startenden Mitglieds müssen sich neu verbinden, und beim Führungswechsel stocken Schreibzugriffe kurz.</translation>
    </message>
    <message>
        <source>A restart changes nothing that has to be undone.</source>
        <translation>Ein Neustart ändert nichts, was zurückgenommen werden müsste.</translation>
    </message>
    <message>
        <source>Restart etcd</source>
        <translation>etcd neu starten</translation>
    </message>
    <message>
        <source>Upgrade etcd with apt</source>
        <translation>etcd mit apt aktualisieren</translation>
    </message>
    <message>
        <source>While at least one member runs the old minor version, you can reinstall the old package on the others. Once the last member is upgraded, the cluster version rises, and you can roll back only by restoring the snapshot that this run took.</source>
        <translation>Solange mindestens ein Mitglied mit der alten Nebenversion läuft, können Sie auf den anderen das alte Paket wieder installieren. Nach dem letzten Mitglied steigt die Clusterversion, und ein Rollback ist nur noch mit dem Snapshot dieses Laufs möglich.</translation>
    </message>
    <message>
        <source>Version of the package etcd-server to install, such as 3.5.16-4</source>
        <translation>Zu installierende Version des Pakets etcd-server, etwa 3.5.16-4</translation>
    </message>
    <message>
        <source>Upgrade one minor version at a time, and to 3.5.26 or later before 3.6.</source>
        <translation>Aktualisieren Sie jeweils nur um eine Nebenversion, und vor 3.6 auf mindestens 3.5.26.</translation>
    </message>
    <message>
        <source>Every node has 200 MB of free disk space</source>
        <translation>Jeder Knoten hat 200 MB freien Speicherplatz</translation>
    </message>
    <message>
        <source>A snapshot is downloaded before the first change</source>
        <translation>Vor der ersten Änderung wird ein Snapshot heruntergeladen</translation>
    </message>
    <message>
        <source>Take a new snapshot.</source>
        <translation>Erstellen Sie einen neuen Snapshot.</translation>
    </message>
    <message>
        <source>Take and download a snapshot</source>
        <translation>Snapshot erstellen und herunterladen</translation>
    </message>
    <message>
        <source>Download the package</source>
        <translation>Paket herunterladen</translation>
    </message>
    <message>
        <source>Install the package and restart etcd</source>
        <translation>Paket installieren und etcd neu starten</translation>
    </message>
    <message>
        <source>Check the cluster version</source>
        <translation>Clusterversion prüfen</translation>
    </message>
    <message>
        <source>Upgrade etcd from a package file</source>
        <translation>etcd aus einer Paketdatei aktualisieren</translation>
    </message>
    <message>
        <source>Port on which HAProxy answers at the virtual address</source>
        <translation>Port, auf dem HAProxy an der virtuellen Adresse antwortet</translation>
    </message>
    <message>
        <source>Virtual address (by default the first one in keepalived&apos;s configuration)</source>
        <translation>Virtuelle Adresse (Vorgabe: die erste in der Konfiguration von keepalived)</translation>
    </message>
    <message>
        <source>URL at the virtual address that this computer must be able to reach (optional)</source>
        <translation>URL an der virtuellen Adresse, die dieser Computer erreichen muss (optional)</translation>
    </message>
    <message>
        <source>Path of keepalived&apos;s configuration on the nodes</source>
        <translation>Pfad der Konfiguration von keepalived auf den Knoten</translation>
    </message>
    <message>
        <source>Patch the operating system of a keepalived pair and reboot</source>
        <translation>Betriebssystem eines keepalived-Paars aktualisieren und neu starten</translation>
    </message>
    <message>
        <source>The virtual address moves to the other node, which interrupts service for about a second and breaks open connections. While one node is offline, there is no standby. HAProxy itself is held at its current version.</source>
        <translation>Die virtuelle Adresse wechselt zum anderen Knoten. Das unterbricht den Dienst für etwa eine Sekunde und trennt offene Verbindungen. Solange ein Knoten offline ist, gibt es kein Standby. HAProxy selbst bleibt auf seiner aktuellen Version.</translation>
    </message>
    <message>
        <source>keepalived is stopped, so the node cannot take the virtual address</source>
        <translation>keepalived ist gestoppt, daher kann der Knoten die virtuelle Adresse nicht übernehmen</translation>
    </message>
    <message>
        <source>Stop keepalived</source>
        <translation>keepalived stoppen</translation>
    </message>
    <message>
        <source>Make sure that keepalived runs</source>
        <translation>Sicherstellen, dass keepalived läuft</translation>
    </message>
    <message>
        <source>Restart HAProxy and keepalived, one node at a time</source>
        <translation>HAProxy und keepalived neu starten, ein Knoten nach dem anderen</translation>
    </message>
    <message>
        <source>The virtual address moves to the other node, which interrupts service for about a second and breaks open connections. While one node is offline, there is no standby.</source>
        <translation>Die virtuelle Adresse wechselt zum anderen Knoten. Das unterbricht den Dienst für etwa eine Sekunde und trennt offene Verbindungen. Solange ein Knoten offline ist, gibt es kein Standby.</translation>
    </message>
    <message>
        <source>Restart HAProxy</source>
        <translation>HAProxy neu starten</translation>
    </message>
    <message>
        <source>Start keepalived</source>
        <translation>keepalived starten</translation>
    </message>
    <message>
        <source>Upgrade HAProxy on a keepalived pair</source>
        <translation>HAProxy auf einem keepalived-Paar aktualisieren</translation>
    </message>
    <message>
        <source>HAProxy keeps no data. To go back, install the old package on the standby, move the address, and repeat that on the other node.</source>
        <translation>HAProxy speichert keine Daten. Für ein Rollback installieren Sie das alte Paket auf dem Standby, verschieben die Adresse und wiederholen das auf dem anderen Knoten.</translation>
    </message>
    <message>
        <source>Choose a package that the procedure supports for the running version.</source>
        <translation>Wählen Sie ein Paket, das das Verfahren für die laufende Version unterstützt.</translation>
    </message>
    <message>
        <source>Install the package and restart HAProxy</source>
        <translation>Paket installieren und HAProxy neu starten</translation>
    </message>
    <message>
        <source>Port of a second SSH server on the back ends that is not Tectia</source>
        <translation>Port eines zweiten SSH-Servers auf den Back-Ends, der nicht Tectia ist</translation>
    </message>
    <message>
        <source>Front ends, separated by spaces (default: the hosts whose supervisord has the group frontend)</source>
        <translation>Front-Ends, durch Leerzeichen getrennt (Standard: die Hosts, deren supervisord die Gruppe frontend hat)</translation>
    </message>
    <message>
        <source>Back ends, separated by spaces (default: the hosts whose supervisord has the group backend)</source>
        <translation>Back-Ends, durch Leerzeichen getrennt (Standard: die Hosts, deren supervisord die Gruppe backend hat)</translation>
    </message>
    <message>
        <source>HTTPS port of the front ends</source>
        <translation>HTTPS-Port der Front-Ends</translation>
    </message>
    <message>
        <source>Further files and folders to back up, separated by spaces</source>
        <translation>Weitere zu sichernde Dateien und Ordner, durch Leerzeichen getrennt</translation>
    </message>
    <message>
        <source>Upgrade Key Manager to 7.0, with an outage</source>
        <translation>Upgrade von Key Manager auf 7.0, mit Ausfallzeit</translation>
    </message>
    <message>
        <source>All servers are stopped together. No jobs run, and the web interface and the API are unavailable until the end.</source>
        <translation>Alle Server werden gemeinsam angehalten. Es laufen keine Jobs, und Weboberfläche und API sind bis zum Ende nicht verfügbar.</translation>
    </message>
    <message>
        <source>Until the first server installs the new version, cancelling starts everything again. After that, you can roll back only by reinstalling the old version and restoring the database and the settings files.</source>
        <translation>Bis der erste Server die neue Version installiert, startet ein Abbruch alles wieder. Danach ist ein Rollback nur möglich, indem Sie die alte Version neu installieren und die Datenbank und die Einstellungsdateien wiederherstellen.</translation>
    </message>
    <message>
        <source>The database is Oracle</source>
        <translation>Die Datenbank ist Oracle</translation>
    </message>
    <message>
        <source>The back ends have no second SSH server; I have their console or an open terminal instead</source>
        <translation>Die Back-Ends haben keinen zweiten SSH-Server; ich habe stattdessen ihre Konsole oder ein offenes Terminal</translation>
    </message>
    <message>
        <source>How long all servers must stay healthy at the end (at least 10 s)</source>
        <translation>Wie lange alle Server am Ende stabil laufen müssen (mindestens 10 s)</translation>
    </message>
    <message>
        <source>The Tectia SSH Server is stopped</source>
        <translation>Der Tectia SSH Server ist angehalten</translation>
    </message>
    <message>
        <source>Log in on the server&apos;s console or in your open terminal, run &quot;service ssh-server-g3 start&quot;, and resume the run. Once Quorate has reconnected, run &quot;service ssh-server-g3 stop&quot; there again.</source>
        <translation>Melden Sie sich an der Konsole des Servers oder in Ihrem offenen Terminal an, führen Sie &quot;service ssh-server-g3 start&quot; aus, und setzen Sie den Lauf fort. Sobald Quorate wieder verbunden ist, führen Sie dort erneut &quot;service ssh-server-g3 stop&quot; aus.</translation>
    </message>
    <message>
        <source>Maximum processes is 0 (it was {max-processes})</source>
        <translation>Maximum processes steht auf 0 (vorher {max-processes})</translation>
    </message>
    <message>
        <source>The back-end services are stopped</source>
        <translation>Die Back-End-Dienste sind angehalten</translation>
    </message>
    <message>
        <source>The front-end services are stopped</source>
        <translation>Die Front-End-Dienste sind angehalten</translation>
    </message>
    <message>
        <source>All programs of supervisord are stopped</source>
        <translation>Alle Programme von supervisord sind angehalten</translation>
    </message>
    <message>
        <source>The servers and the database may differ in version</source>
        <translation>Server und Datenbank können verschiedene Versionen haben</translation>
    </message>
    <message>
        <source>Maximum processes</source>
        <translation>Maximum processes</translation>
    </message>
    <message>
        <source>Output of the upgrade script</source>
        <translation>Ausgabe des Upgrade-Skripts</translation>
    </message>
    <message>
        <source>Is a valid licence missing (yes or no)</source>
        <translation>Fehlt eine gültige Lizenz (yes oder no)</translation>
    </message>
    <message>
        <source>Repair the servers that are not ready.</source>
        <translation>Reparieren Sie die Server, die nicht bereit sind.</translation>
    </message>
    <message>
        <source>Every server is listed once</source>
        <translation>Jeder Server ist einmal aufgeführt</translation>
    </message>
    <message>
        <source>Connect again and list each server once.</source>
        <translation>Verbinden Sie sich erneut, und führen Sie jeden Server einmal auf.</translation>
    </message>
    <message>
        <source>Wait until it has finished.</source>
        <translation>Warten Sie, bis sie beendet ist.</translation>
    </message>
    <message>
        <source>Use the package of version 7.0.</source>
        <translation>Verwenden Sie das Paket der Version 7.0.</translation>
    </message>
    <message>
        <source>The package is staged on every server</source>
        <translation>Das Paket ist auf jedem Server bereitgestellt</translation>
    </message>
    <message>
        <source>Stage the package.</source>
        <translation>Stellen Sie das Paket bereit.</translation>
    </message>
    <message>
        <source>Every server has room to unpack the package</source>
        <translation>Jeder Server hat Platz, um das Paket zu entpacken</translation>
    </message>
    <message>
        <source>Free some disk space on the server.</source>
        <translation>Geben Sie auf dem Server Speicherplatz frei.</translation>
    </message>
    <message>
        <source>Find out why they differ before you continue.</source>
        <translation>Klären Sie die Ursache des Unterschieds, bevor Sie fortfahren.</translation>
    </message>
    <message>
        <source>Confirm the prerequisites</source>
        <translation>Voraussetzungen bestätigen</translation>
    </message>
    <message>
        <source>Rehearse this upgrade on a test system that is separate from production. Check in the release notes that your version can be upgraded to {target-version}. Have a licence for that version at hand, and a new Tectia licence if you want post-quantum algorithms. If you use custom plugins, ask the vendor whether they are compatible.</source>
        <translation>Proben Sie dieses Upgrade auf einem von der Produktion getrennten Testsystem. Prüfen Sie in den Versionshinweisen, ob Ihre Version auf {target-version} aktualisiert werden kann. Halten Sie eine Lizenz für diese Version bereit, für Post-Quanten-Algorithmen auch eine neue Tectia-Lizenz. Wenn Sie eigene Plug-ins verwenden, fragen Sie den Hersteller nach deren Kompatibilität.</translation>
    </message>
    <message>
        <source>Are all of these prerequisites met?</source>
        <translation>Sind alle diese Voraussetzungen erfüllt?</translation>
    </message>
    <message>
        <source>Remove all hotfixes</source>
        <translation>Alle Hotfixes entfernen</translation>
    </message>
    <message>
        <source>The page System &gt; Hotfixes Applied lists nothing.</source>
        <translation>Die Seite System &gt; Hotfixes Applied ist leer.</translation>
    </message>
    <message>
        <source>Remove every hotfix from every server. For version 2, the vendor&apos;s support has to tell you how.</source>
        <translation>Entfernen Sie jeden Hotfix von jedem Server. Für Version 2 erfahren Sie das Vorgehen vom Support des Herstellers.</translation>
    </message>
    <message>
        <source>Are all hotfixes removed?</source>
        <translation>Sind alle Hotfixes entfernt?</translation>
    </message>
    <message>
        <source>Log in through the second SSH server</source>
        <translation>Über den zweiten SSH-Server anmelden</translation>
    </message>
    <message>
        <source>Open a fallback connection to {node}</source>
        <translation>Ersatzverbindung zu {node} öffnen</translation>
    </message>
    <message>
        <source>Open the console of {node}, or log in now and keep that terminal open, for example in screen. While Tectia is stopped, open connections keep working but new ones are refused. Keep Quorate running until Tectia has been started again.</source>
        <translation>Öffnen Sie die Konsole von {node}, oder melden Sie sich jetzt an und lassen Sie das Terminal offen, etwa in screen. Solange Tectia angehalten ist, bleiben offene Verbindungen bestehen, neue werden aber abgelehnt. Lassen Sie Quorate laufen, bis Tectia wieder gestartet ist.</translation>
    </message>
    <message>
        <source>Can you run commands on {node} without a new SSH connection?</source>
        <translation>Können Sie auf {node} ohne neue SSH-Verbindung Befehle ausführen?</translation>
    </message>
    <message>
        <source>Copy Oracle&apos;s time zone file</source>
        <translation>Zeitzonendatei von Oracle kopieren</translation>
    </message>
    <message>
        <source>Ask the database administrator for the time zone file that the view v$timezone_file names. Copy it to /opt/sshmgr/.runtime/lib/oracore/zoneinfo/ on every server. The folder oracore and everything in it must belong to sshmgr:tectia. If there are several files, Key Manager uses the one with the highest number.</source>
        <translation>Bitten Sie den Datenbankadministrator um die Zeitzonendatei, die die View v$timezone_file nennt. Kopieren Sie sie auf jedem Server nach /opt/sshmgr/.runtime/lib/oracore/zoneinfo/. Der Ordner oracore und sein gesamter Inhalt müssen sshmgr:tectia gehören. Bei mehreren Dateien verwendet Key Manager die mit der höchsten Nummer.</translation>
    </message>
    <message>
        <source>Is the file on every server?</source>
        <translation>Liegt die Datei auf jedem Server?</translation>
    </message>
    <message>
        <source>Verify the time zone file</source>
        <translation>Zeitzonendatei prüfen</translation>
    </message>
    <message>
        <source>Stop the Tectia SSH Server</source>
        <translation>Tectia SSH Server anhalten</translation>
    </message>
    <message>
        <source>Read Maximum processes</source>
        <translation>Maximum processes ablesen</translation>
    </message>
    <message>
        <source>Open Settings &gt; General &gt; Backend and enter the current value of Maximum processes here. Do not change it yet.</source>
        <translation>Öffnen Sie Settings &gt; General &gt; Backend, und geben Sie hier den aktuellen Wert von Maximum processes ein. Ändern Sie ihn noch nicht.</translation>
    </message>
    <message>
        <source>What is the value of Maximum processes?</source>
        <translation>Welchen Wert hat Maximum processes?</translation>
    </message>
    <message>
        <source>Set Maximum processes to 0</source>
        <translation>Maximum processes auf 0 setzen</translation>
    </message>
    <message>
        <source>The page still shows 0 after you reload it.</source>
        <translation>Die Seite zeigt auch nach dem Neuladen 0.</translation>
    </message>
    <message>
        <source>On Settings &gt; General &gt; Backend, change Maximum processes from {max-processes} to 0 and click Apply.</source>
        <translation>Ändern Sie unter Settings &gt; General &gt; Backend den Wert Maximum processes von {max-processes} auf 0, und klicken Sie auf Apply.</translation>
    </message>
    <message>
        <source>Is Maximum processes 0?</source>
        <translation>Steht Maximum processes auf 0?</translation>
    </message>
    <message>
        <source>Wait until the workers have finished</source>
        <translation>Warten, bis die Worker fertig sind</translation>
    </message>
    <message>
        <source>Stop the back-end service</source>
        <translation>Back-End-Dienst anhalten</translation>
    </message>
    <message>
        <source>Cancel the queued and pending jobs</source>
        <translation>Wartende und ausstehende Jobs abbrechen</translation>
    </message>
    <message>
        <source>Verify that no job is left</source>
        <translation>Prüfen, dass kein Job übrig ist</translation>
    </message>
    <message>
        <source>No job is pending, queued or running.</source>
        <translation>Kein Job steht aus, wartet oder läuft.</translation>
    </message>
    <message>
        <source>Open the list of jobs. A cancellation can take a minute. If jobs remain, run &quot;ssh-mgr-client cancel-jobs&quot; yourself.</source>
        <translation>Öffnen Sie die Liste der Jobs. Ein Abbruch kann eine Minute dauern. Wenn Jobs übrig bleiben, führen Sie &quot;ssh-mgr-client cancel-jobs&quot; selbst aus.</translation>
    </message>
    <message>
        <source>Have all jobs ended?</source>
        <translation>Sind alle Jobs beendet?</translation>
    </message>
    <message>
        <source>Stop nginx</source>
        <translation>nginx anhalten</translation>
    </message>
    <message>
        <source>Stop all Key Manager services</source>
        <translation>Alle Dienste von Key Manager anhalten</translation>
    </message>
    <message>
        <source>Stop the remaining processes</source>
        <translation>Verbleibende Prozesse beenden</translation>
    </message>
    <message>
        <source>Back up the database</source>
        <translation>Datenbank sichern</translation>
    </message>
    <message>
        <source>Key Manager is stopped. Back up its database now with the database&apos;s own tools; you cannot roll back without this backup. If the servers are virtual machines, this is also the time for snapshots. Quorate downloads the settings files next.</source>
        <translation>Key Manager ist angehalten. Sichern Sie jetzt seine Datenbank mit deren eigenen Werkzeugen; ohne diese Sicherung gibt es kein Rollback. Wenn die Server virtuelle Maschinen sind, ist dies auch der Zeitpunkt für Snapshots. Als Nächstes lädt Quorate die Einstellungsdateien herunter.</translation>
    </message>
    <message>
        <source>Is the backup of the database complete?</source>
        <translation>Ist die Sicherung der Datenbank abgeschlossen?</translation>
    </message>
    <message>
        <source>Download the settings files and plugins</source>
        <translation>Einstellungsdateien und Plug-ins herunterladen</translation>
    </message>
    <message>
        <source>Unpack the package</source>
        <translation>Paket entpacken</translation>
    </message>
    <message>
        <source>Install the support packages</source>
        <translation>Support-Pakete installieren</translation>
    </message>
    <message>
        <source>Upgrade the Tectia SSH Server</source>
        <translation>Tectia SSH Server aktualisieren</translation>
    </message>
    <message>
        <source>Make sure that supervisord is running</source>
        <translation>Sicherstellen, dass supervisord läuft</translation>
    </message>
    <message>
        <source>Install Key Manager</source>
        <translation>Key Manager installieren</translation>
    </message>
    <message>
        <source>Run the Oracle upgrade script</source>
        <translation>Oracle-Upgrade-Skript ausführen</translation>
    </message>
    <message>
        <source>Copy /opt/sshmgr/examples/oracle_upgrade/oracle_table_column_rename.sql from {node} to the database server, and have the database administrator run it there.</source>
        <translation>Kopieren Sie /opt/sshmgr/examples/oracle_upgrade/oracle_table_column_rename.sql von {node} auf den Datenbankserver, und lassen Sie es dort vom Datenbankadministrator ausführen.</translation>
    </message>
    <message>
        <source>Has the script finished without errors?</source>
        <translation>Wurde das Skript ohne Fehler beendet?</translation>
    </message>
    <message>
        <source>Run the upgrade script</source>
        <translation>Upgrade-Skript ausführen</translation>
    </message>
    <message>
        <source>Run the commands that the upgrade script asks for on {node}</source>
        <translation>Vom Upgrade-Skript verlangte Befehle auf {node} ausführen</translation>
    </message>
    <message>
        <source>If the output below asks for further commands, run them as root on {node}. A database migration can take a long time, so start it in screen or tmux.

{script-output}</source>
        <translation>Wenn die folgende Ausgabe weitere Befehle verlangt, führen Sie sie als root auf {node} aus. Eine Datenbankmigration kann lange dauern; starten Sie sie daher in screen oder tmux.

{script-output}</translation>
    </message>
    <message>
        <source>Have all commands that the output asks for finished?</source>
        <translation>Sind alle in der Ausgabe verlangten Befehle beendet?</translation>
    </message>
    <message>
        <source>Confirm that everything is on one version</source>
        <translation>Bestätigen, dass überall dieselbe Version läuft</translation>
    </message>
    <message>
        <source>The services start next. All servers, all User Portals and the database must be on the same version. Upgrade the User Portals now, if you have any. If you cancelled the run, first finish the upgrade manually on every server, or reinstall the old version and restore the backups.</source>
        <translation>Als Nächstes starten die Dienste. Alle Server, alle User Portals und die Datenbank müssen dieselbe Version haben. Aktualisieren Sie jetzt die User Portals, falls vorhanden. Wenn Sie den Lauf abgebrochen haben, schließen Sie das Upgrade zuerst auf jedem Server manuell ab, oder installieren Sie die alte Version neu und stellen Sie die Sicherungen wieder her.</translation>
    </message>
    <message>
        <source>Are all servers, the User Portals and the database on the same version?</source>
        <translation>Haben alle Server, die User Portals und die Datenbank dieselbe Version?</translation>
    </message>
    <message>
        <source>Restart the Tectia SSH Server</source>
        <translation>Tectia SSH Server neu starten</translation>
    </message>
    <message>
        <source>Restart supervisord</source>
        <translation>supervisord neu starten</translation>
    </message>
    <message>
        <source>Start the back-end service and Redis</source>
        <translation>Back-End-Dienst und Redis starten</translation>
    </message>
    <message>
        <source>Start the front-end services and nginx</source>
        <translation>Front-End-Dienste und nginx starten</translation>
    </message>
    <message>
        <source>Restore Maximum processes</source>
        <translation>Maximum processes wiederherstellen</translation>
    </message>
    <message>
        <source>The page still shows {max-processes} after you reload it.</source>
        <translation>Die Seite zeigt auch nach dem Neuladen {max-processes}.</translation>
    </message>
    <message>
        <source>On Settings &gt; General &gt; Backend, set Maximum processes to {max-processes} and click Apply.</source>
        <translation>Setzen Sie unter Settings &gt; General &gt; Backend den Wert Maximum processes auf {max-processes}, und klicken Sie auf Apply.</translation>
    </message>
    <message>
        <source>Is Maximum processes {max-processes} again?</source>
        <translation>Steht Maximum processes wieder auf {max-processes}?</translation>
    </message>
    <message>
        <source>Import a valid licence</source>
        <translation>Gültige Lizenz importieren</translation>
    </message>
    <message>
        <source>Key Manager found no valid licence, so the back ends cannot start. Import the licence for {target-version} on Settings &gt; Licenses.</source>
        <translation>Key Manager hat keine gültige Lizenz gefunden; die Back-Ends können daher nicht starten. Importieren Sie die Lizenz für {target-version} unter Settings &gt; Licenses.</translation>
    </message>
    <message>
        <source>Is the licence imported?</source>
        <translation>Ist die Lizenz importiert?</translation>
    </message>
    <message>
        <source>Restart the front-end service with the licence</source>
        <translation>Front-End-Dienst mit der Lizenz neu starten</translation>
    </message>
    <message>
        <source>Start the back-end service with the licence</source>
        <translation>Back-End-Dienst mit der Lizenz starten</translation>
    </message>
    <message>
        <source>Wait until all servers are ready</source>
        <translation>Warten, bis alle Server bereit sind</translation>
    </message>
    <message>
        <source>Plan the follow-up work</source>
        <translation>Nacharbeiten planen</translation>
    </message>
    <message>
        <source>Key Manager is upgraded. The new features need two optional tasks on the managed hosts: upgrade the agents, and replace /etc/sudoers.d/ukm. Keep a copy of that file, take the template for the host&apos;s platform from /opt/sshmgr/examples/sudoers, and enter the management account in its User_Alias line.</source>
        <translation>Key Manager ist aktualisiert. Die neuen Funktionen erfordern zwei optionale Aufgaben auf den verwalteten Hosts: die Agents aktualisieren und /etc/sudoers.d/ukm ersetzen. Bewahren Sie eine Kopie dieser Datei auf, nehmen Sie die Vorlage für die Plattform des Hosts aus /opt/sshmgr/examples/sudoers, und tragen Sie das Verwaltungskonto in der Zeile User_Alias ein.</translation>
    </message>
    <message>
        <source>Have you noted these tasks?</source>
        <translation>Haben Sie diese Aufgaben notiert?</translation>
    </message>
    <message>
        <source>The master, named as in the list of hosts</source>
        <translation>Der Master, benannt wie in der Liste der Hosts</translation>
    </message>
    <message>
        <source>Servlet context</source>
        <translation>Servlet-Kontext</translation>
    </message>
    <message>
        <source>Set up replication (guided)</source>
        <translation>Replikation einrichten (angeleitet)</translation>
    </message>
    <message>
        <source>The servers keep running. The master&apos;s sessions, access control and security settings overwrite those of the slaves.</source>
        <translation>Die Server laufen weiter. Sitzungen, Zugriffssteuerung und Sicherheitseinstellungen des Masters überschreiben die der Slaves.</translation>
    </message>
    <message>
        <source>You can make each server standalone again, slaves first. That does not bring back the settings that a slave had before.</source>
        <translation>Sie können jeden Server wieder eigenständig machen, die Slaves zuerst. Die früheren Einstellungen eines Slaves kehren dadurch nicht zurück.</translation>
    </message>
    <message>
        <source>The servers replicate over unencrypted HTTP, so they exchange no certificates</source>
        <translation>Die Server replizieren über unverschlüsseltes HTTP und tauschen daher keine Zertifikate aus</translation>
    </message>
    <message>
        <source>Every server responds</source>
        <translation>Jeder Server antwortet</translation>
    </message>
    <message>
        <source>Start the servers that do not respond.</source>
        <translation>Starten Sie die Server, die nicht antworten.</translation>
    </message>
    <message>
        <source>Make the master {node} trust the slaves</source>
        <translation>Den Master {node} den Slaves vertrauen lassen</translation>
    </message>
    <message>
        <source>The list has the certificate or the CA of every slave.</source>
        <translation>Die Liste enthält das Zertifikat oder die CA jedes Slaves.</translation>
    </message>
    <message>
        <source>Open Security Setup &gt; Certificates and view the trusted certificate list. If it has the CA that issued a slave&apos;s certificate, verify that CA&apos;s expiry date, subject and issuer. Otherwise, save the slave&apos;s certificate as a .crt file with Quorate&apos;s trust matrix or a browser, and copy it to MSSData/certificates on {node}. Click Import, enter the file name, its password if it has one, and a friendly name, and click Submit.</source>
        <translation>Öffnen Sie Security Setup &gt; Certificates und dort die Liste der vertrauenswürdigen Zertifikate. Wenn sie die CA enthält, die das Zertifikat eines Slaves ausgestellt hat, prüfen Sie deren Ablaufdatum, Inhaber und Aussteller. Andernfalls speichern Sie das Zertifikat des Slaves mit der Vertrauensmatrix von Quorate oder einem Browser als .crt-Datei und kopieren es auf {node} nach MSSData/certificates. Klicken Sie auf Import, geben Sie den Dateinamen, gegebenenfalls das Passwort und einen Anzeigenamen ein, und klicken Sie auf Submit.</translation>
    </message>
    <message>
        <source>Does {node} trust every slave?</source>
        <translation>Vertraut {node} jedem Slave?</translation>
    </message>
    <message>
        <source>Make the slave {node} trust the master</source>
        <translation>Den Slave {node} dem Master vertrauen lassen</translation>
    </message>
    <message>
        <source>The list has the certificate or the CA of {master}.</source>
        <translation>Die Liste enthält das Zertifikat oder die CA von {master}.</translation>
    </message>
    <message>
        <source>Open Security Setup &gt; Certificates and view the trusted certificate list. Unless it has the valid CA that issued the certificate of {master}, copy that certificate as a .crt file to MSSData/certificates on {node} and import it.</source>
        <translation>Öffnen Sie Security Setup &gt; Certificates und dort die Liste der vertrauenswürdigen Zertifikate. Wenn sie nicht die gültige CA enthält, die das Zertifikat von {master} ausgestellt hat, kopieren Sie dieses Zertifikat als .crt-Datei auf {node} nach MSSData/certificates und importieren Sie es.</translation>
    </message>
    <message>
        <source>Does {node} trust the master?</source>
        <translation>Vertraut {node} dem Master?</translation>
    </message>
    <message>
        <source>Make {node} the master</source>
        <translation>{node} zum Master machen</translation>
    </message>
    <message>
        <source>The page shows the transport settings. From version 12.5, wait until Database Status is Up.</source>
        <translation>Die Seite zeigt die Transporteinstellungen. Warten Sie ab Version 12.5, bis Database Status auf Up steht.</translation>
    </message>
    <message>
        <source>In the Administrative WebStation, open Settings &gt; Replication, select the role Master, change the concurrency lock timeout if 180 seconds does not suit you, and click Save Settings. Then choose the transport, keep the default passphrase or enter your own, and save again. Use HTTPS if the Security tab sets it as the access protocol.</source>
        <translation>Öffnen Sie in der Administrative WebStation Settings &gt; Replication, wählen Sie die Rolle Master, ändern Sie bei Bedarf das Sperr-Timeout von 180 Sekunden, und klicken Sie auf Save Settings. Wählen Sie dann den Transport, behalten Sie die Standard-Passphrase oder geben Sie eine eigene ein, und speichern Sie erneut. Verwenden Sie HTTPS, wenn es auf der Registerkarte Security als Zugriffsprotokoll festgelegt ist.</translation>
    </message>
    <message>
        <source>Is {node} saved as the master?</source>
        <translation>Ist {node} als Master gespeichert?</translation>
    </message>
    <message>
        <source>Make {node} a slave</source>
        <translation>{node} zum Slave machen</translation>
    </message>
    <message>
        <source>The Test Result column says Pass. From version 12.5, Database Status is Up.</source>
        <translation>In der Spalte Test Result steht Pass. Ab Version 12.5 steht Database Status auf Up.</translation>
    </message>
    <message>
        <source>The master&apos;s sessions, access control and security settings will overwrite those of {node}. Open Settings &gt; Replication, select the role Slave, set the lock timeout, and click Save Settings. Choose the master&apos;s transport and passphrase, and save again. Under Add Replication Master Server, enter the host name of {master}, its port and its servlet context, then click Add and Test.</source>
        <translation>Sitzungen, Zugriffssteuerung und Sicherheitseinstellungen des Masters werden die von {node} überschreiben. Öffnen Sie Settings &gt; Replication, wählen Sie die Rolle Slave, legen Sie das Sperr-Timeout fest, und klicken Sie auf Save Settings. Wählen Sie Transport und Passphrase des Masters, und speichern Sie erneut. Geben Sie unter Add Replication Master Server den Hostnamen von {master}, seinen Port und seinen Servlet-Kontext ein, und klicken Sie auf Add und Test.</translation>
    </message>
    <message>
        <source>Did the test from {node} to the master pass?</source>
        <translation>War der Test von {node} zum Master erfolgreich?</translation>
    </message>
    <message>
        <source>Add the slaves on {node}</source>
        <translation>Slaves auf {node} hinzufügen</translation>
    </message>
    <message>
        <source>The Test Result column says Pass for every slave, and there is no error at the top of the page.</source>
        <translation>In der Spalte Test Result steht für jeden Slave Pass, und oben auf der Seite erscheint kein Fehler.</translation>
    </message>
    <message>
        <source>Open Settings &gt; Replication. For each slave, enter its host name, port and servlet context under Add Replication Slave Server and click Add to Table. Then select it and click Test.</source>
        <translation>Öffnen Sie Settings &gt; Replication. Geben Sie für jeden Slave unter Add Replication Slave Server Hostname, Port und Servlet-Kontext ein, und klicken Sie auf Add to Table. Wählen Sie ihn dann aus, und klicken Sie auf Test.</translation>
    </message>
    <message>
        <source>Did the test pass for every slave?</source>
        <translation>War der Test für jeden Slave erfolgreich?</translation>
    </message>
    <message>
        <source>Copy to {node} what is not replicated</source>
        <translation>Nicht Repliziertes auf {node} kopieren</translation>
    </message>
    <message>
        <source>If the master has packages for Windows sessions, delete the .zip and .msi files in MSSData/deploy/packages on {node} and copy the master&apos;s there. Repeat that whenever the packages change. To test it, sign in to {node} as a user who gets a package, from a client that has it neither installed nor in its Temp\AttachmatePkgs folder. The tabs Certificates, Security Proxy, Secure Shell and Credential Store are not replicated either, so configure them on {node} itself.</source>
        <translation>Wenn der Master Pakete für Windows-Sitzungen hat, löschen Sie auf {node} die .zip- und .msi-Dateien in MSSData/deploy/packages und kopieren Sie die des Masters dorthin. Wiederholen Sie das bei jeder Änderung der Pakete. Melden Sie sich zum Testen an {node} als Benutzer an, der ein Paket erhält, und zwar von einem Client, auf dem es weder installiert ist noch im Ordner Temp\AttachmatePkgs liegt. Auch die Registerkarten Certificates, Security Proxy, Secure Shell und Credential Store werden nicht repliziert; konfigurieren Sie sie direkt auf {node}.</translation>
    </message>
    <message>
        <source>Does {node} have the master&apos;s packages and its own security settings?</source>
        <translation>Hat {node} die Pakete des Masters und eigene Sicherheitseinstellungen?</translation>
    </message>
    <message>
        <source>Verify that the slave responds</source>
        <translation>Prüfen, ob der Slave antwortet</translation>
    </message>
    <message>
        <source>Upgrade replicated servers (guided)</source>
        <translation>Upgrade replizierter Server (angeleitet)</translation>
    </message>
    <message>
        <source>Each server is unavailable while it is upgraded. Until the end, changes on one server do not reach the others.</source>
        <translation>Jeder Server ist während seines Upgrades nicht verfügbar. Bis zum Ende erreichen Änderungen auf einem Server die anderen nicht.</translation>
    </message>
    <message>
        <source>Until the first server is upgraded, cancelling guides you through enabling replication again. After that, you can roll back only to backups or snapshots of your own.</source>
        <translation>Bis der erste Server aktualisiert ist, führt Sie ein Abbruch durch das Wiedereinschalten der Replikation. Danach ist ein Rollback nur mit Ihren eigenen Sicherungen oder Snapshots möglich.</translation>
    </message>
    <message>
        <source>The version that the servers run now</source>
        <translation>Die Version, die jetzt auf den Servern läuft</translation>
    </message>
    <message>
        <source>The version that you are going to install</source>
        <translation>Die Version, die Sie installieren werden</translation>
    </message>
    <message>
        <source>How long a server must stay healthy before the next one starts (at least 10 s)</source>
        <translation>Wie lange ein Server stabil laufen muss, bevor der nächste beginnt (mindestens 10 s)</translation>
    </message>
    <message>
        <source>The slave is in standalone mode</source>
        <translation>Der Slave ist im Standalone-Modus</translation>
    </message>
    <message>
        <source>The master is in standalone mode</source>
        <translation>Der Master ist im Standalone-Modus</translation>
    </message>
    <message>
        <source>The master may have lost its list of slaves</source>
        <translation>Der Master hat möglicherweise seine Liste der Slaves verloren</translation>
    </message>
    <message>
        <source>Snapshots or backups of the servers were taken</source>
        <translation>Snapshots oder Sicherungen der Server wurden erstellt</translation>
    </message>
    <message>
        <source>Take a snapshot of every server, or copy its MSSData folder.</source>
        <translation>Erstellen Sie von jedem Server einen Snapshot, oder kopieren Sie seinen Ordner MSSData.</translation>
    </message>
    <message>
        <source>Note the replication settings of {node}</source>
        <translation>Replikationseinstellungen von {node} notieren</translation>
    </message>
    <message>
        <source>In the Administrative WebStation, open Settings &gt; Replication and verify that {node} is the master. Note the lock timeout, the transport and the table of slaves, and make sure that you know the passphrase. You will need them after the upgrade.</source>
        <translation>Öffnen Sie in der Administrative WebStation Settings &gt; Replication, und prüfen Sie, ob {node} der Master ist. Notieren Sie das Sperr-Timeout, den Transport und die Tabelle der Slaves, und stellen Sie sicher, dass Sie die Passphrase kennen. Sie benötigen diese Angaben nach dem Upgrade.</translation>
    </message>
    <message>
        <source>Is {node} the master, and have you noted its settings?</source>
        <translation>Ist {node} der Master, und haben Sie seine Einstellungen notiert?</translation>
    </message>
    <message>
        <source>Disable replication on the slave {node}</source>
        <translation>Replikation auf dem Slave {node} ausschalten</translation>
    </message>
    <message>
        <source>Open Settings &gt; Replication, select the role Standalone, and click Save Settings.</source>
        <translation>Öffnen Sie Settings &gt; Replication, wählen Sie die Rolle Standalone, und klicken Sie auf Save Settings.</translation>
    </message>
    <message>
        <source>Is {node} saved as standalone?</source>
        <translation>Ist {node} als eigenständig gespeichert?</translation>
    </message>
    <message>
        <source>Disable replication on the master {node}</source>
        <translation>Replikation auf dem Master {node} ausschalten</translation>
    </message>
    <message>
        <source>Verify that the master still responds</source>
        <translation>Prüfen, ob der Master noch antwortet</translation>
    </message>
    <message>
        <source>Check that the server can go offline</source>
        <translation>Prüfen, ob der Server offline gehen kann</translation>
    </message>
    <message>
        <source>Upgrade {node} to {version}</source>
        <translation>{node} auf {version} aktualisieren</translation>
    </message>
    <message>
        <source>The Administrative WebStation opens and shows version {version}.</source>
        <translation>Die Administrative WebStation öffnet sich und zeigt die Version {version}.</translation>
    </message>
    <message>
        <source>Run the vendor&apos;s installer on {node}, as the Installation Guide of version {version} describes. Quorate cannot read the version, so verify it yourself.</source>
        <translation>Führen Sie auf {node} das Installationsprogramm des Herstellers aus, wie im Installation Guide der Version {version} beschrieben. Quorate kann die Version nicht lesen; prüfen Sie sie selbst.</translation>
    </message>
    <message>
        <source>Does {node} run version {version}?</source>
        <translation>Läuft auf {node} die Version {version}?</translation>
    </message>
    <message>
        <source>Wait until the server responds</source>
        <translation>Warten, bis der Server antwortet</translation>
    </message>
    <message>
        <source>Continue only if all servers run the same version. In the Administrative WebStation, open Settings &gt; Replication, select the role Master, change the concurrency lock timeout if 180 seconds does not suit you, and click Save Settings. Then choose the transport, keep the default passphrase or enter your own, and save again. Use HTTPS if the Security tab sets it as the access protocol.</source>
        <translation>Fahren Sie nur fort, wenn auf allen Servern dieselbe Version läuft. Öffnen Sie in der Administrative WebStation Settings &gt; Replication, wählen Sie die Rolle Master, ändern Sie bei Bedarf das Sperr-Timeout von 180 Sekunden, und klicken Sie auf Save Settings. Wählen Sie dann den Transport, behalten Sie die Standard-Passphrase oder geben Sie eine eigene ein, und speichern Sie erneut. Verwenden Sie HTTPS, wenn es auf der Registerkarte Security als Zugriffsprotokoll festgelegt ist.</translation>
    </message>
    <message>
        <source>Sign in at https://{address}/adminconsole and open Cluster Management &gt; Settings.</source>
        <translation>Melden Sie sich unter https://{address}/adminconsole an und öffnen Sie Cluster Management &gt; Settings.</translation>
    </message>
    <message>
        <source>Import certificate.pem in the Certificate panel and key.pem in the Private Key panel, then click Apply.</source>
        <translation>Importieren Sie certificate.pem im Bereich Certificate und key.pem im Bereich Private Key, und klicken Sie auf Apply.</translation>
    </message>
    <message>
        <source>Wait a few minutes until every node serves the new certificate.</source>
        <translation>Warten Sie einige Minuten, bis jeder Knoten das neue Zertifikat verwendet.</translation>
    </message>
    <message>
        <source>Absolute path of the cluster&apos;s kubeconfig on your computer (optional, for the Services pane)</source>
        <translation>Absoluter Pfad der kubeconfig des Clusters auf Ihrem Computer (optional, für die Ansicht der Dienste)</translation>
    </message>
    <message>
        <source>A file on the nodes whose rpm package has the product&apos;s version</source>
        <translation>Eine Datei auf den Knoten, deren rpm-Paket die Version des Produkts hat</translation>
    </message>
    <message>
        <source>Join a node to the cluster (guided)</source>
        <translation>Knoten in den Cluster aufnehmen (angeleitet)</translation>
    </message>
    <message>
        <source>The cluster keeps serving. The new node loses its own application data and gets the cluster&apos;s.</source>
        <translation>Der Cluster bleibt verfügbar. Der neue Knoten verliert seine eigenen Anwendungsdaten und erhält die des Clusters.</translation>
    </message>
    <message>
        <source>You can remove the node again under Cluster Management &gt; Nodes, but its former data is lost once it has joined.</source>
        <translation>Sie können den Knoten unter Cluster Management &gt; Nodes wieder entfernen, aber seine früheren Daten sind nach dem Beitritt verloren.</translation>
    </message>
    <message>
        <source>Host name of the node that joins</source>
        <translation>Hostname des beitretenden Knotens</translation>
    </message>
    <message>
        <source>Repair the nodes that are not ready.</source>
        <translation>Reparieren Sie die Knoten, die nicht bereit sind.</translation>
    </message>
    <message>
        <source>Verify that the node is not a member yet</source>
        <translation>Prüfen, dass der Knoten noch kein Mitglied ist</translation>
    </message>
    <message>
        <source>Prepare {new-node}</source>
        <translation>{new-node} vorbereiten</translation>
    </message>
    <message>
        <source>Install the same products on {new-node} as on the cluster, and make sure that it is healthy. Joining deletes its application data, such as configured sessions. If it replaces a node, remove that node from the cluster first.</source>
        <translation>Installieren Sie auf {new-node} dieselben Produkte wie im Cluster, und stellen Sie sicher, dass der Knoten fehlerfrei läuft. Der Beitritt löscht seine Anwendungsdaten, etwa konfigurierte Sitzungen. Wenn er einen Knoten ersetzt, entfernen Sie diesen zuerst aus dem Cluster.</translation>
    </message>
    <message>
        <source>Does {new-node} have the same products, and may its data be deleted?</source>
        <translation>Hat {new-node} dieselben Produkte, und dürfen seine Daten gelöscht werden?</translation>
    </message>
    <message>
        <source>Join {new-node} to the cluster</source>
        <translation>{new-node} in den Cluster aufnehmen</translation>
    </message>
    <message>
        <source>On {node}, run &quot;sudo cspctl cluster token&quot;. On {new-node}, run &quot;sudo cspctl cluster join -s {address} -t TOKEN&quot; with that token. Joining takes 5 to 15 minutes.</source>
        <translation>Führen Sie auf {node} &quot;sudo cspctl cluster token&quot; aus. Führen Sie auf {new-node} mit diesem Token &quot;sudo cspctl cluster join -s {address} -t TOKEN&quot; aus. Der Beitritt dauert 5 bis 15 Minuten.</translation>
    </message>
    <message>
        <source>Have you started the join?</source>
        <translation>Haben Sie den Beitritt gestartet?</translation>
    </message>
    <message>
        <source>Add {new-node} to Quorate</source>
        <translation>{new-node} zu Quorate hinzufügen</translation>
    </message>
    <message>
        <source>After this run, connect the cluster again and list {new-node} too. Until then, Quorate reports an unlisted member and takes no node offline. If the number of nodes is now even, join another one.</source>
        <translation>Verbinden Sie den Cluster nach diesem Lauf neu und geben Sie auch {new-node} an. Bis dahin meldet Quorate ein nicht aufgeführtes Mitglied und nimmt keinen Knoten offline. Wenn die Zahl der Knoten jetzt gerade ist, nehmen Sie einen weiteren auf.</translation>
    </message>
    <message>
        <source>Have you noted this?</source>
        <translation>Haben Sie das notiert?</translation>
    </message>
    <message>
        <source>Upgrade MSS with the Linux installer</source>
        <translation>Upgrade von MSS mit dem Linux-Installationsprogramm</translation>
    </message>
    <message>
        <source>Users cannot work with the cluster from the first node until the cluster has been scaled at the end.</source>
        <translation>Vom ersten Knoten an bis zur Skalierung am Ende können Benutzer nicht mit dem Cluster arbeiten.</translation>
    </message>
    <message>
        <source>Nothing changes until the installer runs on the first node. The vendor documents no downgrade, so after that you can roll back only to snapshots of your own.</source>
        <translation>Bis das Installationsprogramm auf dem ersten Knoten läuft, ändert sich nichts. Der Hersteller dokumentiert kein Downgrade; danach ist ein Rollback daher nur mit Ihren eigenen Snapshots möglich.</translation>
    </message>
    <message>
        <source>The cluster keeps its quorum without one node</source>
        <translation>Der Cluster behält ohne einen Knoten sein Quorum</translation>
    </message>
    <message>
        <source>The number of nodes is odd</source>
        <translation>Die Anzahl der Knoten ist ungerade</translation>
    </message>
    <message>
        <source>Add or remove a node afterwards.</source>
        <translation>Fügen Sie danach einen Knoten hinzu, oder entfernen Sie einen.</translation>
    </message>
    <message>
        <source>Use an installer of version 14.</source>
        <translation>Verwenden Sie ein Installationsprogramm der Version 14.</translation>
    </message>
    <message>
        <source>The installer is staged on every node</source>
        <translation>Das Installationsprogramm ist auf jedem Knoten bereitgestellt</translation>
    </message>
    <message>
        <source>Stage the installer.</source>
        <translation>Stellen Sie das Installationsprogramm bereit.</translation>
    </message>
    <message>
        <source>Every node has room to unpack the installer</source>
        <translation>Jeder Knoten hat Platz, um das Installationsprogramm zu entpacken</translation>
    </message>
    <message>
        <source>Remove obsolete activation files</source>
        <translation>Veraltete Aktivierungsdateien entfernen</translation>
    </message>
    <message>
        <source>No product is listed in an earlier version.</source>
        <translation>Kein Produkt ist in einer früheren Version aufgeführt.</translation>
    </message>
    <message>
        <source>Open Configure Settings &gt; Product Activation and remove the activation files of earlier versions of Host Access for the Cloud. If they stay, users may lose access to sessions.</source>
        <translation>Öffnen Sie Configure Settings &gt; Product Activation, und entfernen Sie die Aktivierungsdateien früherer Versionen von Host Access for the Cloud. Wenn sie bleiben, können Benutzer den Zugriff auf Sitzungen verlieren.</translation>
    </message>
    <message>
        <source>Are the obsolete activation files removed?</source>
        <translation>Sind die veralteten Aktivierungsdateien entfernt?</translation>
    </message>
    <message>
        <source>Run the installer</source>
        <translation>Installationsprogramm ausführen</translation>
    </message>
    <message>
        <source>Wait until the node is Ready</source>
        <translation>Warten, bis der Knoten Ready ist</translation>
    </message>
    <message>
        <source>Wait until all nodes are Ready</source>
        <translation>Warten, bis alle Knoten Ready sind</translation>
    </message>
    <message>
        <source>Verify that the node serves users</source>
        <translation>Prüfen, ob der Knoten Benutzer bedient</translation>
    </message>
    <message>
        <source>Absolute path of the cluster&apos;s kubeconfig on your computer</source>
        <translation>Absoluter Pfad der kubeconfig des Clusters auf Ihrem Computer</translation>
    </message>
    <message>
        <source>Join an appliance to the cluster (guided)</source>
        <translation>Appliance in den Cluster aufnehmen (angeleitet)</translation>
    </message>
    <message>
        <source>Cluster Status lists every node as Ready.</source>
        <translation>Cluster Status zeigt jeden Knoten als Ready.</translation>
    </message>
    <message>
        <source>Sign in to the console of {new-node} as root and open Cluster. Enter {address}, the user root and the root password of {node}, then click Join Cluster. Joining takes 5 to 15 minutes.</source>
        <translation>Melden Sie sich als root an der Konsole von {new-node} an, und öffnen Sie Cluster. Geben Sie {address}, den Benutzer root und das root-Passwort von {node} ein, und klicken Sie auf Join Cluster. Der Beitritt dauert 5 bis 15 Minuten.</translation>
    </message>
    <message>
        <source>Update the MSS appliances (guided)</source>
        <translation>MSS-Appliances aktualisieren (angeleitet)</translation>
    </message>
    <message>
        <source>Nothing changes until the first node installs its updates. After that, you can roll back only to the snapshots.</source>
        <translation>Bis der erste Knoten seine Updates installiert, ändert sich nichts. Danach ist ein Rollback nur mit den Snapshots möglich.</translation>
    </message>
    <message>
        <source>SSH was started on an appliance</source>
        <translation>SSH wurde auf einer Appliance gestartet</translation>
    </message>
    <message>
        <source>Are more updates offered (yes or no)</source>
        <translation>Werden weitere Updates angeboten (yes oder no)</translation>
    </message>
    <message>
        <source>Snapshots of the appliances were taken</source>
        <translation>Snapshots der Appliances wurden erstellt</translation>
    </message>
    <message>
        <source>Take a snapshot of every appliance. It is the only way to roll back.</source>
        <translation>Erstellen Sie von jeder Appliance einen Snapshot. Nur so ist ein Rollback möglich.</translation>
    </message>
    <message>
        <source>Register every appliance for updates</source>
        <translation>Jede Appliance für Updates registrieren</translation>
    </message>
    <message>
        <source>Online Update lists the needed and the installed updates.</source>
        <translation>Online Update zeigt die benötigten und die installierten Updates.</translation>
    </message>
    <message>
        <source>On each appliance, sign in as root and open Online Update. If it is not registered, click Register, choose Micro Focus Customer Center, enter the account&apos;s email address and the update channel&apos;s activation key from the Software Licenses and Downloads portal, choose what to share, and finish the dialog. Keep the address and the key at hand, because an upgrade asks for them again. Turn off scheduled automatic updates.</source>
        <translation>Melden Sie sich an jeder Appliance als root an, und öffnen Sie Online Update. Wenn sie nicht registriert ist, klicken Sie auf Register, wählen Micro Focus Customer Center, geben die E-Mail-Adresse des Kontos und den Aktivierungsschlüssel des Update-Kanals aus dem Portal Software Licenses and Downloads ein, wählen die zu teilenden Angaben und schließen den Dialog ab. Halten Sie Adresse und Schlüssel bereit, weil ein Upgrade erneut danach fragt. Schalten Sie geplante automatische Updates aus.</translation>
    </message>
    <message>
        <source>Is every appliance registered?</source>
        <translation>Ist jede Appliance registriert?</translation>
    </message>
    <message>
        <source>Install the online updates on {node}</source>
        <translation>Online-Updates auf {node} installieren</translation>
    </message>
    <message>
        <source>Open Online Update and click Update Now. When the updates are installed, click Close. Do not reboot yet.</source>
        <translation>Öffnen Sie Online Update, und klicken Sie auf Update Now. Wenn die Updates installiert sind, klicken Sie auf Close. Starten Sie noch nicht neu.</translation>
    </message>
    <message>
        <source>Are the online updates installed on {node}?</source>
        <translation>Sind die Online-Updates auf {node} installiert?</translation>
    </message>
    <message>
        <source>Install the upgrade on {node}, if one is offered</source>
        <translation>Upgrade auf {node} installieren, falls eines angeboten wird</translation>
    </message>
    <message>
        <source>The Upgrade button has no badge.</source>
        <translation>Die Schaltfläche Upgrade trägt keine Markierung.</translation>
    </message>
    <message>
        <source>If the Upgrade button has a badge, click it, click Start and review the licence. Register with the same email address and activation key as before, click OK in the Update Now dialog, and wait. Do not reboot yet.</source>
        <translation>Wenn die Schaltfläche Upgrade eine Markierung trägt, klicken Sie darauf, dann auf Start, und lesen Sie die Lizenz. Registrieren Sie sich mit derselben E-Mail-Adresse und demselben Aktivierungsschlüssel wie zuvor, klicken Sie im Dialog Update Now auf OK, und warten Sie. Starten Sie noch nicht neu.</translation>
    </message>
    <message>
        <source>Has the upgrade of {node} finished, or was none offered?</source>
        <translation>Ist das Upgrade von {node} beendet, oder wurde keines angeboten?</translation>
    </message>
    <message>
        <source>Check the other nodes again before the reboot</source>
        <translation>Vor dem Neustart die anderen Knoten erneut prüfen</translation>
    </message>
    <message>
        <source>Click Reboot. Quorate then waits until the node has booted and is Ready. Warnings and errors in the lower part of the Cluster page are normal until all nodes are updated.</source>
        <translation>Klicken Sie auf Reboot. Quorate wartet dann, bis der Knoten gestartet und Ready ist. Warnungen und Fehler im unteren Teil der Seite Cluster sind normal, bis alle Knoten aktualisiert sind.</translation>
    </message>
    <message>
        <source>Have you clicked Reboot on {node}?</source>
        <translation>Haben Sie auf {node} auf Reboot geklickt?</translation>
    </message>
    <message>
        <source>Check {node} for new updates</source>
        <translation>{node} auf neue Updates prüfen</translation>
    </message>
    <message>
        <source>Open Online Update again. Do not install anything yet.</source>
        <translation>Öffnen Sie Online Update erneut. Installieren Sie noch nichts.</translation>
    </message>
    <message>
        <source>Does {node} offer more updates? Answer yes or no.</source>
        <translation>Bietet {node} weitere Updates an? Antworten Sie mit yes oder no.</translation>
    </message>
    <message>
        <source>Check again that the node can go offline</source>
        <translation>Erneut prüfen, ob der Knoten offline gehen kann</translation>
    </message>
    <message>
        <source>Install the new updates on {node}</source>
        <translation>Neue Updates auf {node} installieren</translation>
    </message>
    <message>
        <source>No updates are needed, and Reboot Needed is not shown.</source>
        <translation>Es sind keine Updates nötig, und Reboot Needed wird nicht angezeigt.</translation>
    </message>
    <message>
        <source>Click Update Now, and then Close. If Reboot Needed appears at the top right, reboot and wait until you can sign in again. Repeat this until no updates are left.</source>
        <translation>Klicken Sie auf Update Now und dann auf Close. Wenn oben rechts Reboot Needed erscheint, starten Sie neu und warten, bis Sie sich wieder anmelden können. Wiederholen Sie das, bis keine Updates mehr übrig sind.</translation>
    </message>
    <message>
        <source>Is {node} fully updated, and running again?</source>
        <translation>Ist {node} vollständig aktualisiert und wieder in Betrieb?</translation>
    </message>
    <message>
        <source>Verify that the node is still Ready</source>
        <translation>Prüfen, ob der Knoten noch Ready ist</translation>
    </message>
    <message>
        <source>Start SSH on {node}</source>
        <translation>SSH auf {node} starten</translation>
    </message>
    <message>
        <source>Open System Services, select SSH, and choose Action &gt; Start. Quorate then logs in as root.</source>
        <translation>Öffnen Sie System Services, wählen Sie SSH und dann Action &gt; Start. Quorate meldet sich danach als root an.</translation>
    </message>
    <message>
        <source>Is SSH running on {node}?</source>
        <translation>Läuft SSH auf {node}?</translation>
    </message>
    <message>
        <source>Stop SSH on {node}</source>
        <translation>SSH auf {node} anhalten</translation>
    </message>
    <message>
        <source>Open System Services and stop SSH, unless it was running before this update.</source>
        <translation>Öffnen Sie System Services, und halten Sie SSH an, sofern es nicht schon vor diesem Update lief.</translation>
    </message>
    <message>
        <source>Is SSH on {node} as it was before?</source>
        <translation>Ist SSH auf {node} wieder im vorherigen Zustand?</translation>
    </message>
    <message>
        <source>URL of Patroni&apos;s REST API on each node</source>
        <translation>URL der REST-API von Patroni auf jedem Knoten</translation>
    </message>
    <message>
        <source>Path of the REST API&apos;s CA certificate on the nodes (for TLS)</source>
        <translation>Pfad des CA-Zertifikats der REST-API auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Path of a client certificate for the REST API on the nodes (for TLS)</source>
        <translation>Pfad eines Client-Zertifikats für die REST-API auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Path of that certificate&apos;s key on the nodes (for TLS)</source>
        <translation>Pfad des Schlüssels zu diesem Zertifikat auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Path of Patroni&apos;s configuration on the nodes</source>
        <translation>Pfad der Konfiguration von Patroni auf den Knoten</translation>
    </message>
    <message>
        <source>Name of Patroni&apos;s systemd service</source>
        <translation>Name des systemd-Dienstes von Patroni</translation>
    </message>
    <message>
        <source>Largest lag of a replica that counts as in sync</source>
        <translation>Größter Rückstand, mit dem ein Replikat als synchron gilt</translation>
    </message>
    <message>
        <source>Client URL of the local etcd member on each node</source>
        <translation>Client-URL des lokalen etcd-Mitglieds auf jedem Knoten</translation>
    </message>
    <message>
        <source>Path of etcd&apos;s CA certificate on the nodes (for TLS)</source>
        <translation>Pfad des CA-Zertifikats von etcd auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Path of a client certificate for etcd on the nodes (for TLS)</source>
        <translation>Pfad eines Client-Zertifikats für etcd auf den Knoten (für TLS)</translation>
    </message>
    <message>
        <source>Patch the operating system of the Patroni hosts and reboot</source>
        <translation>Betriebssystem der Patroni-Hosts aktualisieren und neu starten</translation>
    </message>
    <message>
        <source>Clients of a replica are disconnected while it restarts. The switchover disconnects the clients of the primary, and writes fail for a few seconds. Patroni itself is held at its current version.</source>
        <translation>Clients eines Replikats werden getrennt, während es neu startet. Das Switchover trennt die Clients des Primärservers, und Schreibzugriffe schlagen einige Sekunden lang fehl. Patroni selbst bleibt auf seiner aktuellen Version.</translation>
    </message>
    <message>
        <source>Switch over to a replica that is in sync</source>
        <translation>Auf ein synchrones Replikat umschalten</translation>
    </message>
    <message>
        <source>Restart Patroni and PostgreSQL, one node at a time</source>
        <translation>Patroni und PostgreSQL neu starten, ein Knoten nach dem anderen</translation>
    </message>
    <message>
        <source>Clients of a replica are disconnected while it restarts. The switchover disconnects the clients of the primary, and writes fail for a few seconds.</source>
        <translation>Clients eines Replikats werden getrennt, während es neu startet. Das Switchover trennt die Clients des Primärservers, und Schreibzugriffe schlagen einige Sekunden lang fehl.</translation>
    </message>
    <message>
        <source>Restart Patroni and PostgreSQL</source>
        <translation>Patroni und PostgreSQL neu starten</translation>
    </message>
    <message>
        <source>Upgrade Patroni</source>
        <translation>Patroni aktualisieren</translation>
    </message>
    <message>
        <source>PostgreSQL&apos;s version and data do not change. To go back, install the old packages on the replicas, switch over, and install them on the former primary.</source>
        <translation>Version und Daten von PostgreSQL ändern sich nicht. Für ein Rollback installieren Sie die alten Pakete auf den Replikaten, schalten um und installieren sie auf dem früheren Primärserver.</translation>
    </message>
    <message>
        <source>Install the packages and restart Patroni</source>
        <translation>Pakete installieren und Patroni neu starten</translation>
    </message>
    <message>
        <source>Open https://{address}:{port}/admin and go to System &gt; Configuration &gt; Certificates &gt; Device Certificates.</source>
        <translation>Öffnen Sie https://{address}:{port}/admin und dort System &gt; Configuration &gt; Certificates &gt; Device Certificates.</translation>
    </message>
    <message>
        <source>Import the certificate and its key, and add any intermediate certificates under Intermediate Device CAs.</source>
        <translation>Importieren Sie das Zertifikat und seinen Schlüssel, und fügen Sie Zwischenzertifikate unter Intermediate Device CAs hinzu.</translation>
    </message>
    <message>
        <source>Remove the ports from the old certificate, and assign them to the new one on every member.</source>
        <translation>Entfernen Sie die Ports vom alten Zertifikat und weisen Sie sie auf jedem Mitglied dem neuen zu.</translation>
    </message>
    <message>
        <source>Realm of the administrator</source>
        <translation>Realm des Administrators</translation>
    </message>
    <message>
        <source>active-passive or active-active (detected where the REST API exists)</source>
        <translation>active-passive oder active-active (wird erkannt, wenn es die REST-API gibt)</translation>
    </message>
    <message>
        <source>Member names that differ from the host names, as HOST=MEMBER separated by spaces</source>
        <translation>Mitgliedsnamen, die von den Hostnamen abweichen, als HOST=MEMBER, durch Leerzeichen getrennt</translation>
    </message>
    <message>
        <source>Time zone of the appliances, such as +02:00</source>
        <translation>Zeitzone der Appliances, etwa +02:00</translation>
    </message>
    <message>
        <source>Protect the exported configuration with a password (true or false)</source>
        <translation>Exportierte Konfiguration mit einem Passwort schützen (true oder false)</translation>
    </message>
    <message>
        <source>A password of your choice for the exported configuration (importing it needs this password)</source>
        <translation>Ein Passwort Ihrer Wahl für die exportierte Konfiguration (der Import braucht dieses Passwort)</translation>
    </message>
    <message>
        <source>Upgrade an active/active Pulse Secure cluster</source>
        <translation>Upgrade eines Aktiv/Aktiv-Clusters von Pulse Secure</translation>
    </message>
    <message>
        <source>One node is upgraded first. It then carries all users while the other nodes are upgraded at the same time. Tunnel clients are disconnected briefly and reconnect by themselves, but applications that use a tunnel have to reconnect too. Client components are upgraded only for new sessions. The vendor recommends a maintenance window.</source>
        <translation>Zuerst wird ein Knoten aktualisiert. Er trägt dann alle Benutzer, während die anderen Knoten gleichzeitig aktualisiert werden. Tunnel-Clients werden kurz getrennt und verbinden sich selbst wieder, aber auch Anwendungen, die einen Tunnel nutzen, müssen sich neu verbinden. Client-Komponenten werden nur für neue Sitzungen aktualisiert. Der Hersteller empfiehlt ein Wartungsfenster.</translation>
    </message>
    <message>
        <source>Nothing has to be undone until the installation starts. After that, roll back every member in the admin console or on its serial console. Include disabled members, because the cluster refuses a member that runs a newer version.</source>
        <translation>Bis die Installation startet, ist nichts rückgängig zu machen. Setzen Sie danach jedes Mitglied in der Administrationskonsole oder an seiner seriellen Konsole zurück, auch deaktivierte, weil der Cluster ein Mitglied mit neuerer Version ablehnt.</translation>
    </message>
    <message>
        <source>This method is for an active/active cluster. If the mode is not detected, connect with the setting &quot;mode&quot;.</source>
        <translation>Diese Methode ist für einen Aktiv/Aktiv-Cluster. Wenn der Modus nicht erkannt wird, verbinden Sie sich mit der Einstellung „mode“.</translation>
    </message>
    <message>
        <source>Version to install, such as 22.7R2.3</source>
        <translation>Zu installierende Version, etwa 22.7R2.3</translation>
    </message>
    <message>
        <source>Version that runs now (only for a release without the REST API)</source>
        <translation>Aktuell laufende Version (nur für eine Version ohne REST-API)</translation>
    </message>
    <message>
        <source>The node to upgrade first (default is any)</source>
        <translation>Der Knoten, der zuerst aktualisiert wird (Standard: beliebig)</translation>
    </message>
    <message>
        <source>The cluster has a licence for virtual systems (IVS)</source>
        <translation>Der Cluster hat eine Lizenz für virtuelle Systeme (IVS)</translation>
    </message>
    <message>
        <source>Keep the logs, which makes the installation slower</source>
        <translation>Protokolle behalten, was die Installation verlangsamt</translation>
    </message>
    <message>
        <source>Repair or enable the members that are not ready.</source>
        <translation>Reparieren oder aktivieren Sie die Mitglieder, die nicht bereit sind.</translation>
    </message>
    <message>
        <source>Confirm the upgrade path and download the package</source>
        <translation>Upgrade-Pfad bestätigen und Paket herunterladen</translation>
    </message>
    <message>
        <source>Read the upgrade section in the release notes of the first release (R1) of the branch that {target-version} belongs to. If it does not list your running version, cancel this run and upgrade to a listed version first. Otherwise, download the service package from the vendor&apos;s support site.</source>
        <translation>Lesen Sie den Abschnitt zum Upgrade in den Versionshinweisen der ersten Version (R1) des Zweigs, zu dem {target-version} gehört. Wenn Ihre laufende Version dort fehlt, brechen Sie diesen Lauf ab und aktualisieren zuerst auf eine aufgeführte Version. Andernfalls laden Sie das Servicepaket von der Supportseite des Herstellers herunter.</translation>
    </message>
    <message>
        <source>Is the path supported, and do you have the package of {target-version}?</source>
        <translation>Wird der Pfad unterstützt, und haben Sie das Paket von {target-version}?</translation>
    </message>
    <message>
        <source>Download system.cfg and user.cfg</source>
        <translation>system.cfg und user.cfg herunterladen</translation>
    </message>
    <message>
        <source>Export system.cfg and user.cfg</source>
        <translation>system.cfg und user.cfg exportieren</translation>
    </message>
    <message>
        <source>Under Maintenance &gt; Import/Export, save the configuration as system.cfg and the user accounts as user.cfg. A password is optional. To import the system.cfg of a FIPS appliance elsewhere, you need an administrator card of its security world.</source>
        <translation>Speichern Sie unter Maintenance &gt; Import/Export die Konfiguration als system.cfg und die Benutzerkonten als user.cfg. Ein Passwort ist optional. Um die system.cfg einer FIPS-Appliance anderswo zu importieren, benötigen Sie eine Administratorkarte ihrer Security World.</translation>
    </message>
    <message>
        <source>Have you saved both files?</source>
        <translation>Haben Sie beide Dateien gespeichert?</translation>
    </message>
    <message>
        <source>Export ivs.cfg</source>
        <translation>ivs.cfg exportieren</translation>
    </message>
    <message>
        <source>Under Maintenance &gt; Import/Export, save the virtual systems (IVS) as ivs.cfg. A password is optional.</source>
        <translation>Speichern Sie unter Maintenance &gt; Import/Export die virtuellen Systeme (IVS) als ivs.cfg. Ein Passwort ist optional.</translation>
    </message>
    <message>
        <source>Have you saved the file?</source>
        <translation>Haben Sie die Datei gespeichert?</translation>
    </message>
    <message>
        <source>Save and clear the logs of {node}</source>
        <translation>Protokolle von {node} speichern und leeren</translation>
    </message>
    <message>
        <source>Under Log/Monitoring, click Save All Logs, and then Clear Log for each of the event, user access, administrator access and sensor logs. Under Log/Monitoring &gt; Client Logs &gt; Uploaded Logs, and under Maintenance &gt; Troubleshooting &gt; System Snapshot, download the files that you want to keep, and delete all of them.</source>
        <translation>Klicken Sie unter Log/Monitoring auf Save All Logs und dann für das Ereignis-, Benutzerzugriffs-, Administratorzugriffs- und Sensorprotokoll jeweils auf Clear Log. Laden Sie unter Log/Monitoring &gt; Client Logs &gt; Uploaded Logs und unter Maintenance &gt; Troubleshooting &gt; System Snapshot die Dateien herunter, die Sie behalten möchten, und löschen Sie alle.</translation>
    </message>
    <message>
        <source>Are the logs, the uploaded client logs and the snapshots cleared?</source>
        <translation>Sind die Protokolle, die hochgeladenen Client-Protokolle und die Snapshots gelöscht?</translation>
    </message>
    <message>
        <source>Stage the package on {node}</source>
        <translation>Paket auf {node} bereitstellen</translation>
    </message>
    <message>
        <source>Install Service Package offers {target-version} under From Staged Package.</source>
        <translation>Install Service Package bietet {target-version} unter From Staged Package an.</translation>
    </message>
    <message>
        <source>Under Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Manage Staged Service Package, choose the package of {target-version} and click Submit. Do not select &quot;Delete all system and user data&quot;. Staging installs nothing. Use the same file on every node, because the package on {first-node} replaces any other.</source>
        <translation>Wählen Sie unter Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Manage Staged Service Package das Paket von {target-version}, und klicken Sie auf Submit. Wählen Sie nicht &quot;Delete all system and user data&quot;. Das Bereitstellen installiert nichts. Verwenden Sie auf jedem Knoten dieselbe Datei, weil das Paket auf {first-node} jedes andere ersetzt.</translation>
    </message>
    <message>
        <source>Is {target-version} staged on {node}?</source>
        <translation>Ist {target-version} auf {node} bereitgestellt?</translation>
    </message>
    <message>
        <source>Check the load balancer</source>
        <translation>Load Balancer prüfen</translation>
    </message>
    <message>
        <source>Check that the load balancer tests the health of every node and stops using one that fails. {node} must be able to carry all users alone while the other nodes are upgraded.</source>
        <translation>Prüfen Sie, ob der Load Balancer den Zustand jedes Knotens überwacht und einen ausgefallenen nicht mehr verwendet. {node} muss alle Benutzer allein tragen können, während die anderen Knoten aktualisiert werden.</translation>
    </message>
    <message>
        <source>Will the load balancer move the users by itself?</source>
        <translation>Verlagert der Load Balancer die Benutzer von selbst?</translation>
    </message>
    <message>
        <source>Install the staged package on {node}</source>
        <translation>Bereitgestelltes Paket auf {node} installieren</translation>
    </message>
    <message>
        <source>The selected package is {target-version}.</source>
        <translation>Das ausgewählte Paket ist {target-version}.</translation>
    </message>
    <message>
        <source>Under Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Install Service Package, choose From Staged Package and click Install Now. Do not select &quot;Delete all system and user data&quot;, which erases the configuration, and the keys and certificates of a FIPS appliance. {node} reboots and then upgrades the other members by itself, so do not install anything on them.</source>
        <translation>Wählen Sie unter Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Install Service Package die Option From Staged Package, und klicken Sie auf Install Now. Wählen Sie nicht &quot;Delete all system and user data&quot;; das löscht die Konfiguration und bei einer FIPS-Appliance auch Schlüssel und Zertifikate. {node} startet neu und aktualisiert dann die anderen Mitglieder selbst; installieren Sie dort also nichts.</translation>
    </message>
    <message>
        <source>Has the installation started?</source>
        <translation>Hat die Installation begonnen?</translation>
    </message>
    <message>
        <source>Check the version of every member</source>
        <translation>Version jedes Mitglieds prüfen</translation>
    </message>
    <message>
        <source>Every member shows {target-version}, and the Clustering Status page shows it as enabled and reachable.</source>
        <translation>Jedes Mitglied zeigt {target-version}, und die Seite Clustering Status zeigt es als aktiviert und erreichbar.</translation>
    </message>
    <message>
        <source>Quorate cannot read the version of this release. Wait until the other members have rebooted too, and then check the version in the admin console of each of these nodes: {nodes}</source>
        <translation>Quorate kann diese Version nicht auslesen. Warten Sie, bis auch die anderen Mitglieder neu gestartet sind, und prüfen Sie dann die Version in der Administrationskonsole jedes dieser Knoten: {nodes}</translation>
    </message>
    <message>
        <source>Does every member run {target-version}?</source>
        <translation>Läuft auf jedem Mitglied {target-version}?</translation>
    </message>
    <message>
        <source>Wait until the cluster has upgraded every member</source>
        <translation>Warten, bis der Cluster jedes Mitglied aktualisiert hat</translation>
    </message>
    <message>
        <source>Upgrade an active/passive Pulse Secure pair</source>
        <translation>Upgrade eines Aktiv/Passiv-Paars von Pulse Secure</translation>
    </message>
    <message>
        <source>The passive node is upgraded first. It then takes over the VIP and the sessions while the other node is upgraded. Tunnel clients are disconnected briefly and reconnect by themselves, but applications that use a tunnel have to reconnect too. Client components are upgraded only for new sessions. The vendor recommends a maintenance window.</source>
        <translation>Zuerst wird der passive Knoten aktualisiert. Er übernimmt dann die VIP und die Sitzungen, während der andere Knoten aktualisiert wird. Tunnel-Clients werden kurz getrennt und verbinden sich selbst wieder, aber auch Anwendungen, die einen Tunnel nutzen, müssen sich neu verbinden. Client-Komponenten werden nur für neue Sitzungen aktualisiert. Der Hersteller empfiehlt ein Wartungsfenster.</translation>
    </message>
    <message>
        <source>This method is for an active/passive pair. If the mode is not detected, connect with the setting &quot;mode&quot;.</source>
        <translation>Diese Methode ist für ein Aktiv/Passiv-Paar. Wenn der Modus nicht erkannt wird, verbinden Sie sich mit der Einstellung „mode“.</translation>
    </message>
    <message>
        <source>The node that does not own the VIP (detected where the REST API exists)</source>
        <translation>Der Knoten, der die VIP nicht besitzt (wird erkannt, wenn es die REST-API gibt)</translation>
    </message>
    <message>
        <source>Move the VIP back to its current owner afterwards</source>
        <translation>Die VIP danach an ihren aktuellen Besitzer zurückgeben</translation>
    </message>
    <message>
        <source>Confirm that {node} is the passive node</source>
        <translation>Bestätigen, dass {node} der passive Knoten ist</translation>
    </message>
    <message>
        <source>The other node owns the VIP.</source>
        <translation>Der andere Knoten besitzt die VIP.</translation>
    </message>
    <message>
        <source>Look up the owner of the VIP on the Clustering Status page. If it is {node}, either click Fail-Over VIP, or cancel this run and plan it with the other node as the passive one.</source>
        <translation>Sehen Sie auf der Seite Clustering Status nach, wer die VIP besitzt. Wenn es {node} ist, klicken Sie auf Fail-Over VIP, oder brechen Sie diesen Lauf ab und planen Sie ihn mit dem anderen Knoten als passivem.</translation>
    </message>
    <message>
        <source>Is {node} the passive node?</source>
        <translation>Ist {node} der passive Knoten?</translation>
    </message>
    <message>
        <source>Check that {node} is still the passive node</source>
        <translation>Prüfen, ob {node} noch der passive Knoten ist</translation>
    </message>
    <message>
        <source>Move the VIP back</source>
        <translation>VIP zurückgeben</translation>
    </message>
    <message>
        <source>{node} has owned the VIP since the upgrade. On the Clustering Status page, click Fail-Over VIP. Tunnel clients are disconnected briefly once more.</source>
        <translation>{node} besitzt die VIP seit dem Upgrade. Klicken Sie auf der Seite Clustering Status auf Fail-Over VIP. Tunnel-Clients werden noch einmal kurz getrennt.</translation>
    </message>
    <message>
        <source>Does the other node own the VIP again?</source>
        <translation>Besitzt der andere Knoten die VIP wieder?</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an ISO 8601 time</source>
        <translation>„%1“ ist keine Zeitangabe nach ISO 8601</translation>
    </message>
    <message>
        <source>Include the time zone, for example 2026-11-21T10:04:05Z</source>
        <translation>Geben Sie die Zeitzone mit an, zum Beispiel 2026-11-21T10:04:05Z</translation>
    </message>
    <message>
        <source>%1 (remembered)</source>
        <translation>%1 (zwischengespeichert)</translation>
    </message>
    <message>
        <source>readyz does not answer</source>
        <translation>readyz antwortet nicht</translation>
    </message>
    <message>
        <source>etcd is silent</source>
        <translation>etcd antwortet nicht</translation>
    </message>
    <message>
        <source>expected %1, without quotes</source>
        <translation>erwartet: %1, ohne Anführungszeichen</translation>
    </message>
    <message>
        <source>The cluster will have %1 voters, and an even number adds no fault tolerance. Add or remove another voter afterwards</source>
        <translation>Der Cluster wird %1 stimmberechtigte Knoten haben; eine gerade Anzahl erhöht die Ausfalltoleranz nicht. Fügen Sie danach einen weiteren hinzu oder entfernen Sie einen</translation>
    </message>
</context>
<context>
    <name>WidgetDialogs</name>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Only one file can be opened here</source>
        <translation>Hier kann nur eine Datei geöffnet werden</translation>
    </message>
    <message>
        <source>Select a single file</source>
        <translation>Wählen Sie eine einzelne Datei aus</translation>
    </message>
</context>
<context>
    <name>quorate::app::Background</name>
    <message>
        <source>The run continues in the background</source>
        <translation>Der Lauf wird im Hintergrund fortgesetzt</translation>
    </message>
    <message>
        <source>The work continues in the background</source>
        <translation>Die Arbeit wird im Hintergrund fortgesetzt</translation>
    </message>
    <message>
        <source>To see it, click the tray icon or start Quorate again.</source>
        <translation>Klicken Sie auf das Symbol im Infobereich oder starten Sie Quorate erneut, um das Fenster anzuzeigen.</translation>
    </message>
    <message>
        <source>The window was minimised. To see it, restore it or start Quorate again.</source>
        <translation>Das Fenster wurde minimiert. Stellen Sie es wieder her oder starten Sie Quorate erneut.</translation>
    </message>
    <message>
        <source>Quorate: a run is in progress</source>
        <translation>Quorate: Ein Lauf ist aktiv</translation>
    </message>
    <message>
        <source>Quorate: an action is in progress</source>
        <translation>Quorate: Eine Aktion läuft</translation>
    </message>
    <message>
        <source>Quorate: a run needs attention</source>
        <translation>Quorate: Handlungsbedarf bei einem Lauf</translation>
    </message>
</context>
<context>
    <name>quorate::ui::AccessPage</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Clusters in this file</source>
        <translation>Cluster in dieser Datei</translation>
    </message>
    <message>
        <source>Maintenance lease namespace</source>
        <translation>Namespace der Wartungssperre</translation>
    </message>
    <message>
        <source>The lease prevents two operators from changing the cluster at the same time. Everyone who manages this cluster must use the same namespace.</source>
        <translation>Die Sperre verhindert, dass zwei Personen den Cluster gleichzeitig ändern. Alle, die diesen Cluster verwalten, müssen denselben Namespace verwenden.</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Auswählen…</translation>
    </message>
    <message>
        <source>Choose a file: %1</source>
        <translation>Datei auswählen: %1</translation>
    </message>
    <message>
        <source>PEM files (*.pem *.crt *.key *.cer)</source>
        <translation>PEM-Dateien (*.pem *.crt *.key *.cer)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ActivationsPage</name>
    <message>
        <source>Filter products</source>
        <translation>Produkte filtern</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>Entfernen…</translation>
    </message>
    <message>
        <source>Install…</source>
        <translation>Installieren…</translation>
    </message>
    <message>
        <source>Install a practice file…</source>
        <translation>Übungsdatei installieren…</translation>
    </message>
    <message>
        <source>Products on each node</source>
        <translation>Produkte auf jedem Knoten</translation>
    </message>
    <message>
        <source>No products to show.</source>
        <translation>Keine Produkte anzuzeigen.</translation>
    </message>
    <message>
        <source>Drop activation files (.jaw) here to install them.</source>
        <translation>Ziehen Sie Aktivierungsdateien (.jaw) zum Installieren hierher.</translation>
    </message>
    <message>
        <source>Nodes are out of sync</source>
        <translation>Knoten sind nicht synchron</translation>
    </message>
    <message>
        <source>Sync nodes…</source>
        <translation>Knoten synchronisieren…</translation>
    </message>
    <message>
        <source>Obsolete activation files</source>
        <translation>Veraltete Aktivierungsdateien</translation>
    </message>
    <message>
        <source>Remove obsolete files…</source>
        <translation>Veraltete Dateien entfernen…</translation>
    </message>
    <message>
        <source>The products have not been loaded yet</source>
        <translation>Die Produkte wurden noch nicht geladen</translation>
    </message>
    <message>
        <source>This cluster is read-only. Turn off Read-only in the Cluster menu</source>
        <translation>Dieser Cluster ist schreibgeschützt. Heben Sie den Schreibschutz im Menü „Cluster“ auf</translation>
    </message>
    <message>
        <source>Select a product first</source>
        <translation>Wählen Sie zuerst ein Produkt aus</translation>
    </message>
    <message>
        <source>Upgrade or stage packages to fix this</source>
        <translation>Führen Sie dazu ein Upgrade durch oder stellen Sie die Pakete bereit</translation>
    </message>
    <message>
        <source>Install activation files</source>
        <translation>Aktivierungsdateien installieren</translation>
    </message>
    <message>
        <source>Activation files (*.jaw)</source>
        <translation>Aktivierungsdateien (*.jaw)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Nothing was installed</source>
        <translation>Es wurde nichts installiert</translation>
    </message>
    <message>
        <source>Install</source>
        <translation>Installieren</translation>
    </message>
    <message>
        <source>%1 (obsolete)</source>
        <translation>%1 (veraltet)</translation>
    </message>
    <message>
        <source>Remove activation file</source>
        <translation>Aktivierungsdatei entfernen</translation>
    </message>
    <message>
        <source>Select the version to remove.</source>
        <translation>Wählen Sie die Version aus, die entfernt werden soll.</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>Select the nodes to remove it from.</source>
        <translation>Wählen Sie die Knoten aus, von denen die Datei entfernt werden soll.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ActivityPane</name>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>Vertrauen</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Filter activity</source>
        <translation>Aktivitäten filtern</translation>
    </message>
    <message>
        <source>Only this cluster</source>
        <translation>Nur dieser Cluster</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Aktivität</translation>
    </message>
    <message>
        <source>No activity yet.</source>
        <translation>Noch keine Aktivität.</translation>
    </message>
    <message>
        <source>Every change made with Quorate on this computer is listed with its time and user.</source>
        <translation>Jede Änderung, die mit Quorate auf diesem Computer vorgenommen wird, erscheint hier mit Zeit und Benutzer.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::AlertsDialog</name>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Quorate alerts you when a cluster loses quorum, a run needs attention or a certificate is about to expire.</source>
        <translation>Quorate alarmiert Sie, wenn ein Cluster das Quorum verliert, bei einem Lauf Handlungsbedarf besteht oder ein Zertifikat bald abläuft.</translation>
    </message>
    <message>
        <source>Show a notification when the window is in the background</source>
        <translation>Benachrichtigung anzeigen, wenn das Fenster im Hintergrund ist</translation>
    </message>
    <message>
        <source>Play a sound</source>
        <translation>Ton abspielen</translation>
    </message>
    <message>
        <source>Run a command. It receives the alert as JSON on standard input:</source>
        <translation>Befehl ausführen. Er erhält den Alarm als JSON über die Standardeingabe:</translation>
    </message>
    <message>
        <source>Post to a webhook at this HTTPS address:</source>
        <translation>An einen Webhook unter dieser HTTPS-Adresse senden:</translation>
    </message>
    <message>
        <source>Send test alert</source>
        <translation>Testalarm senden</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Webhook format</source>
        <translation>Webhook-Format</translation>
    </message>
    <message>
        <source>Generic JSON</source>
        <translation>Allgemeines JSON</translation>
    </message>
    <message>
        <source>Integration key</source>
        <translation>Integrationsschlüssel</translation>
    </message>
    <message>
        <source>Sending a test alert…</source>
        <translation>Testalarm wird gesendet…</translation>
    </message>
    <message>
        <source>The command succeeded.</source>
        <translation>Der Befehl war erfolgreich.</translation>
    </message>
    <message>
        <source>Teams accepted the alert, but does not report whether it was posted. Check the channel.</source>
        <translation>Teams hat den Alarm angenommen, meldet aber nicht, ob er veröffentlicht wurde. Prüfen Sie den Kanal.</translation>
    </message>
    <message>
        <source>The webhook accepted the alert.</source>
        <translation>Der Webhook hat den Alarm angenommen.</translation>
    </message>
    <message>
        <source>The test alert was sent.</source>
        <translation>Der Testalarm wurde gesendet.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::AttentionList</name>
    <message>
        <source>No problems found.</source>
        <translation>Keine Probleme gefunden.</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Handlungsbedarf</translation>
    </message>
</context>
<context>
    <name>quorate::ui::BackupsPage</name>
    <message>
        <source>Created</source>
        <translation>Erstellt</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>Speicherort</translation>
    </message>
    <message>
        <source>On this computer</source>
        <translation>Auf diesem Computer</translation>
    </message>
    <message>
        <source>On this computer and the node</source>
        <translation>Auf diesem Computer und dem Knoten</translation>
    </message>
    <message>
        <source>On the node only</source>
        <translation>Nur auf dem Knoten</translation>
    </message>
    <message>
        <source>Incomplete on this computer</source>
        <translation>Unvollständig auf diesem Computer</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Remove old backups…</source>
        <translation>Alte Sicherungen entfernen…</translation>
    </message>
    <message>
        <source>Create backup…</source>
        <translation>Sicherung erstellen…</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Sicherungen</translation>
    </message>
    <message>
        <source>No backups to show.</source>
        <translation>Keine Sicherungen anzuzeigen.</translation>
    </message>
    <message>
        <source>Create one before you make a change that cannot be undone.</source>
        <translation>Erstellen Sie eine Sicherung vor jeder Änderung, die sich nicht rückgängig machen lässt.</translation>
    </message>
    <message>
        <source>Create backup</source>
        <translation>Sicherung erstellen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::BoardPage</name>
    <message>
        <source>%1, expires %2</source>
        <translation>%1, gültig bis %2</translation>
    </message>
    <message>
        <source>%1 (root, not sent by the server)</source>
        <translation>%1 (Root-CA, nicht vom Server gesendet)</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protokoll</translation>
    </message>
    <message>
        <source>%1, client certificate requested</source>
        <translation>%1, Clientzertifikat angefordert</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Names</source>
        <translation>Namen</translation>
    </message>
    <message>
        <source>Chain</source>
        <translation>Kette</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>Add CA…</source>
        <translation>CA hinzufügen…</translation>
    </message>
    <message>
        <source>Roll back…</source>
        <translation>Zurücksetzen…</translation>
    </message>
    <message>
        <source>Replace certificate…</source>
        <translation>Zertifikat ersetzen…</translation>
    </message>
    <message>
        <source>Filter certificates</source>
        <translation>Zertifikate filtern</translation>
    </message>
    <message>
        <source>This cluster only</source>
        <translation>Nur dieser Cluster</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>Additional endpoints, exports, signing requests</source>
        <translation>Weitere Endpunkte, Exporte, Zertifikatsanforderungen</translation>
    </message>
    <message>
        <source>Additional &amp;endpoints…</source>
        <translation>Weitere &amp;Endpunkte…</translation>
    </message>
    <message>
        <source>Export &amp;calendar…</source>
        <translation>&amp;Kalender exportieren…</translation>
    </message>
    <message>
        <source>E&amp;xport CSV…</source>
        <translation>&amp;CSV exportieren…</translation>
    </message>
    <message>
        <source>&amp;Verify certificate…</source>
        <translation>Zertifikat &amp;prüfen…</translation>
    </message>
    <message>
        <source>Create signing &amp;request…</source>
        <translation>Zertifikats&amp;anforderung erstellen…</translation>
    </message>
    <message>
        <source>Check &amp;trust between servers…</source>
        <translation>&amp;Vertrauen zwischen Servern prüfen…</translation>
    </message>
    <message>
        <source>Re&amp;move trusted CA</source>
        <translation>Vertrauenswürdige CA ent&amp;fernen</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Zertifikate</translation>
    </message>
    <message>
        <source>No certificates to show.</source>
        <translation>Keine Zertifikate vorhanden.</translation>
    </message>
    <message>
        <source>Quorate reads the certificate of each endpoint with a TLS handshake.</source>
        <translation>Quorate liest das Zertifikat jedes Endpunkts per TLS-Handshake.</translation>
    </message>
    <message>
        <source>Add as trusted CA…</source>
        <translation>Als vertrauenswürdige CA hinzufügen…</translation>
    </message>
    <message>
        <source>Checking all endpoints…</source>
        <translation>Alle Endpunkte werden geprüft…</translation>
    </message>
    <message>
        <source>Checked %1 ago</source>
        <translation>Vor %1 geprüft</translation>
    </message>
    <message>
        <source>Certificates have not been checked yet.</source>
        <translation>Die Zertifikate wurden noch nicht geprüft.</translation>
    </message>
    <message>
        <source>Select an endpoint that belongs to a cluster</source>
        <translation>Wählen Sie einen Endpunkt aus, der zu einem Cluster gehört</translation>
    </message>
    <message>
        <source>Replace the certificate of %1</source>
        <translation>Zertifikat von %1 ersetzen</translation>
    </message>
    <message>
        <source>Restore the previous certificate of %1</source>
        <translation>Vorheriges Zertifikat von %1 wiederherstellen</translation>
    </message>
    <message>
        <source>Additional endpoints</source>
        <translation>Weitere Endpunkte</translation>
    </message>
    <message>
        <source>HOST:PORT, postgresql://HOST, smtp://HOST or ldap://HOST, separated by spaces</source>
        <translation>HOST:PORT, postgresql://HOST, smtp://HOST oder ldap://HOST, durch Leerzeichen getrennt</translation>
    </message>
    <message>
        <source>Save endpoints</source>
        <translation>Endpunkte speichern</translation>
    </message>
    <message>
        <source>Choose CA certificates</source>
        <translation>CA-Zertifikate auswählen</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Add trusted CA</source>
        <translation>Vertrauenswürdige CA hinzufügen</translation>
    </message>
    <message>
        <source>This affects certificate checks only, not connections to clusters.</source>
        <translation>Dies betrifft nur Zertifikatsprüfungen, nicht die Verbindungen zu Clustern.</translation>
    </message>
    <message>
        <source>Every server certificate issued by the certificates below will be shown as trusted. Compare the fingerprints with a source you trust.</source>
        <translation>Jedes Serverzertifikat, das mit den folgenden Zertifikaten ausgestellt wurde, wird als vertrauenswürdig angezeigt. Vergleichen Sie die Fingerabdrücke mit einer zuverlässigen Quelle.</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>Export expiry dates</source>
        <translation>Ablaufdaten exportieren</translation>
    </message>
    <message>
        <source>Export certificate list</source>
        <translation>Zertifikatsliste exportieren</translation>
    </message>
    <message>
        <source>iCalendar files (*.ics)</source>
        <translation>iCalendar-Dateien (*.ics)</translation>
    </message>
    <message>
        <source>CSV files (*.csv)</source>
        <translation>CSV-Dateien (*.csv)</translation>
    </message>
</context>
<context>
    <name>quorate::ui::CertificateView</name>
    <message>
        <source>Issued to</source>
        <translation>Ausgestellt für</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>Ausgestellt von</translation>
    </message>
    <message>
        <source>Self-signed</source>
        <translation>Selbstsigniert</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>Gültig</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Host names</source>
        <translation>Hostnamen</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Zertifikate</translation>
    </message>
</context>
<context>
    <name>quorate::ui::CertificatesPane</name>
    <message>
        <source>Signing request for %1 created</source>
        <translation>Zertifikatsanforderung für %1 erstellt</translation>
    </message>
    <message>
        <source>Send the file to your CA. When you receive the certificate, click &quot;Replace certificate…&quot; and choose it. Quorate will look up the matching key.</source>
        <translation>Senden Sie die Datei an Ihre CA. Sobald Sie das Zertifikat erhalten, klicken Sie auf „Zertifikat ersetzen…“ und wählen es aus. Quorate sucht den passenden Schlüssel.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ChecksPage</name>
    <message>
        <source>Run checks again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>Prüfungen</translation>
    </message>
    <message>
        <source>No results yet.</source>
        <translation>Noch keine Ergebnisse.</translation>
    </message>
    <message>
        <source>The checks use the current status of every node.</source>
        <translation>Die Prüfungen verwenden den aktuellen Status aller Knoten.</translation>
    </message>
    <message>
        <source>Show first problem</source>
        <translation>Erstes Problem anzeigen</translation>
    </message>
    <message>
        <source>Show first warning</source>
        <translation>Erste Warnung anzeigen</translation>
    </message>
    <message>
        <source>Checking every node…</source>
        <translation>Alle Knoten werden geprüft…</translation>
    </message>
</context>
<context>
    <name>quorate::ui::CleanupPage</name>
    <message>
        <source>Pending cleanup</source>
        <translation>Offene Aufräumaufgaben</translation>
    </message>
    <message>
        <source>No cleanup tasks are pending</source>
        <translation>Keine offenen Aufräumaufgaben</translation>
    </message>
    <message>
        <source>Temporary changes that a run makes, such as starting SSH on a node, are listed here until they are reverted.</source>
        <translation>Vorübergehende Änderungen eines Laufs, etwa das Starten von SSH auf einem Knoten, werden hier aufgeführt, bis sie rückgängig gemacht sind.</translation>
    </message>
    <message>
        <source>Open run</source>
        <translation>Lauf öffnen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ClusterActions</name>
    <message>
        <source>Sign in to %1</source>
        <translation>Bei %1 anmelden</translation>
    </message>
    <message>
        <source>Password for %1</source>
        <translation>Passwort für %1</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Remove %1 from Quorate</source>
        <translation>%1 aus Quorate entfernen</translation>
    </message>
    <message>
        <source>Remove cluster</source>
        <translation>Cluster entfernen</translation>
    </message>
    <message>
        <source>Quorate will delete the saved addresses, trusted certificates and password. The cluster itself is not changed.</source>
        <translation>Quorate löscht die gespeicherten Adressen, die vertrauenswürdigen Zertifikate und das Passwort. Der Cluster selbst wird nicht verändert.</translation>
    </message>
    <message>
        <source>Its nodes keep running on this computer unless you first stop them under Cluster &gt; Practice clusters.</source>
        <translation>Seine Knoten laufen auf diesem Computer weiter, sofern Sie sie nicht vorher unter Cluster &gt; Übungscluster stoppen.</translation>
    </message>
    <message>
        <source>Rename %1</source>
        <translation>%1 umbenennen</translation>
    </message>
    <message>
        <source>Name in Quorate on this computer:</source>
        <translation>Name in Quorate auf diesem Computer:</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Allow changes to %1</source>
        <translation>Änderungen an %1 erlauben</translation>
    </message>
    <message>
        <source>Allow changes</source>
        <translation>Änderungen erlauben</translation>
    </message>
    <message>
        <source>You will be able to restart and upgrade nodes from this computer. Each change still needs your confirmation.</source>
        <translation>Sie können dann von diesem Computer aus Knoten neu starten und Upgrades durchführen. Jede Änderung müssen Sie weiterhin bestätigen.</translation>
    </message>
    <message>
        <source>Voters of %1</source>
        <translation>Stimmberechtigte Knoten von %1</translation>
    </message>
    <message>
        <source>Withdraw confirmation</source>
        <translation>Bestätigung zurückziehen</translation>
    </message>
    <message>
        <source>Confirm voters</source>
        <translation>Knoten bestätigen</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>Nicht jetzt</translation>
    </message>
    <message>
        <source>These nodes are confirmed as the only voters: %1. If you withdraw the confirmation, Quorate cannot restart any of them.</source>
        <translation>Diese Knoten sind als die einzigen stimmberechtigten bestätigt: %1. Wenn Sie die Bestätigung zurückziehen, kann Quorate keinen von ihnen neu starten.</translation>
    </message>
    <message>
        <source>These nodes are marked as voters: %1. Without the etcd client certificate, Quorate cannot check whether etcd has other members, such as one left behind by a deleted node. If it does, restarting a node can stop the cluster. Confirm only if you know that there are no others. The confirmation is logged, and no longer applies once the control-plane nodes change.</source>
        <translation>Diese Knoten sind als stimmberechtigt gekennzeichnet: %1. Ohne das etcd-Clientzertifikat kann Quorate nicht prüfen, ob etcd weitere Mitglieder hat, etwa von einem gelöschten Knoten. Ist das der Fall, kann der Neustart eines Knotens den Cluster zum Stillstand bringen. Bestätigen Sie nur, wenn Sie wissen, dass es keine weiteren gibt. Die Bestätigung wird protokolliert und gilt nicht mehr, sobald sich die Control-Plane-Knoten ändern.</translation>
    </message>
    <message>
        <source>Maintenance lease of %1</source>
        <translation>Wartungssperre von %1</translation>
    </message>
    <message>
        <source>Namespace of the lease. Everyone who manages this cluster must use the same one:</source>
        <translation>Namespace der Sperre. Alle, die diesen Cluster verwalten, müssen denselben verwenden:</translation>
    </message>
    <message>
        <source>Set namespace</source>
        <translation>Namespace festlegen</translation>
    </message>
    <message>
        <source>The maintenance lease is now in the namespace %1</source>
        <translation>Die Wartungssperre befindet sich jetzt im Namespace %1</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ClusterHeader</name>
    <message>
        <source>Tabs</source>
        <translation>Registerkarten</translation>
    </message>
    <message>
        <source>No cluster</source>
        <translation>Kein Cluster</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Connect to a cluster to see its quorum.</source>
        <translation>Verbinden Sie einen Cluster, um sein Quorum zu sehen.</translation>
    </message>
    <message>
        <source>simulated, %1× speed</source>
        <translation>simuliert, %1-fache Geschwindigkeit</translation>
    </message>
    <message>
        <source>Read-only mode is on. To make changes, turn it off in the Cluster menu.</source>
        <translation>Der Schreibschutz ist aktiv. Um Änderungen vorzunehmen, schalten Sie ihn im Menü „Cluster“ aus.</translation>
    </message>
    <message>
        <source>Pending cleanup: %1</source>
        <translation>Offene Aufräumaufgabe: %1</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ClusterList</name>
    <message>
        <source>CLUSTERS</source>
        <translation>CLUSTER</translation>
    </message>
    <message>
        <source>Clusters</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>OPERATIONS</source>
        <translation>BETRIEB</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>Betrieb</translation>
    </message>
    <message>
        <source>Connect…</source>
        <translation>Verbinden…</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
    <message>
        <source>needs attention</source>
        <translation>Handlungsbedarf</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>%1 active</source>
        <translation>%1 aktiv</translation>
    </message>
    <message>
        <source>Pending cleanup</source>
        <translation>Offene Aufräumaufgaben</translation>
    </message>
    <message>
        <source>%1 open</source>
        <translation>%1 offen</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Aktivität</translation>
    </message>
</context>
<context>
    <name>quorate::ui::CommandsPage</name>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>I have reviewed these commands</source>
        <translation>Ich habe diese Befehle geprüft</translation>
    </message>
    <message>
        <source>The definition in %1 is new or has changed. Its commands run as root. Nothing runs until you accept them.</source>
        <translation>Die Definition in %1 ist neu oder wurde geändert. Ihre Befehle laufen als root und werden erst ausgeführt, wenn Sie sie akzeptieren.</translation>
    </message>
    <message>
        <source>The definition in %1 is new or has changed. Nothing runs until you accept its commands.</source>
        <translation>Die Definition in %1 ist neu oder wurde geändert. Ihre Befehle werden erst ausgeführt, wenn Sie sie akzeptieren.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ConnectDialog</name>
    <message>
        <source>Connect to a cluster</source>
        <translation>Mit einem Cluster verbinden</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Test hosts</source>
        <translation>Hosts testen</translation>
    </message>
    <message>
        <source>Decide later</source>
        <translation>Später festlegen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Choose a cluster</source>
        <translation>Cluster auswählen</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Verbinden</translation>
    </message>
    <message>
        <source>Connecting to %1…</source>
        <translation>Verbindung zu %1 wird hergestellt…</translation>
    </message>
    <message>
        <source>Connect to this cluster?</source>
        <translation>Mit diesem Cluster verbinden?</translation>
    </message>
    <message>
        <source>Cannot reconnect to %1</source>
        <translation>Die Verbindung zu %1 kann nicht wiederhergestellt werden</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Sign in to %1</source>
        <translation>Bei %1 anmelden</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Connected to %1. Which environment is it?</source>
        <translation>Mit %1 verbunden. Zu welcher Umgebung gehört der Cluster?</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortfahren</translation>
    </message>
    <message>
        <source>Hosts over SSH</source>
        <translation>Hosts über SSH</translation>
    </message>
    <message>
        <source>Allow the commands of %1 to run on your hosts?</source>
        <translation>Dürfen die Befehle von %1 auf Ihren Hosts ausgeführt werden?</translation>
    </message>
    <message>
        <source>Accept and continue</source>
        <translation>Akzeptieren und fortfahren</translation>
    </message>
    <message>
        <source>Trust and continue</source>
        <translation>Vertrauen und fortfahren</translation>
    </message>
    <message>
        <source>Cluster file, kubeconfig file, or address of one node</source>
        <translation>Clusterdatei, kubeconfig-Datei oder Adresse eines Knotens</translation>
    </message>
    <message>
        <source>cluster.json, or gateway.example.com:9443</source>
        <translation>cluster.json oder gateway.example.com:9443</translation>
    </message>
    <message>
        <source>Choose file…</source>
        <translation>Datei auswählen…</translation>
    </message>
    <message>
        <source>A cluster file lists the nodes and their CA, and never contains a password. %1 If you enter an address, Quorate shows that node&apos;s certificate and then discovers the other nodes. You can also drop a file here.</source>
        <translation>Eine Clusterdatei enthält die Knoten und ihre CA, aber nie ein Passwort. %1 Wenn Sie eine Adresse eingeben, zeigt Quorate das Zertifikat dieses Knotens und ermittelt dann die übrigen Knoten. Sie können auch eine Datei hierher ziehen.</translation>
    </message>
    <message>
        <source>Hosts over SSH…</source>
        <translation>Hosts über SSH…</translation>
    </message>
    <message>
        <source>For MSS, Key Manager, CipherTrust Manager, Connect Secure, etcd and others. Quorate uses your SSH client, keys and known hosts.</source>
        <translation>Für MSS, Key Manager, CipherTrust Manager, Connect Secure, etcd und andere. Quorate verwendet Ihren SSH-Client, Ihre Schlüssel und Ihre bekannten Hosts.</translation>
    </message>
    <message>
        <source>Choose a cluster file or a kubeconfig</source>
        <translation>Clusterdatei oder kubeconfig auswählen</translation>
    </message>
    <message>
        <source>Clusters (*.json *.yaml *.yml *.conf config kubeconfig*)</source>
        <translation>Cluster (*.json *.yaml *.yml *.conf config kubeconfig*)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Connecting to the nodes</source>
        <translation>Verbindung zu den Knoten wird hergestellt</translation>
    </message>
    <message>
        <source>Save the password in the system keychain</source>
        <translation>Passwort im Schlüsselbund des Systems speichern</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Program</source>
        <translation>Programm</translation>
    </message>
    <message>
        <source>In production, you must type a node&apos;s name to restart it or shut it down outside an upgrade. Until you choose, the cluster is treated as production. You can change this later in the Cluster menu.</source>
        <translation>In der Produktion müssen Sie den Namen eines Knotens eingeben, um ihn außerhalb eines Upgrades neu zu starten oder herunterzufahren. Bis Sie eine Umgebung wählen, gilt der Cluster als Produktion. Sie können das später im Menü „Cluster“ ändern.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::EnvironmentMenu</name>
    <message>
        <source>&amp;Environment</source>
        <translation>&amp;Umgebung</translation>
    </message>
    <message>
        <source>Change the environment of %1 to %2</source>
        <translation>Umgebung von %1 in „%2“ ändern</translation>
    </message>
    <message>
        <source>Change environment</source>
        <translation>Umgebung ändern</translation>
    </message>
    <message>
        <source>The cluster will no longer be treated as production. You will not have to type a node&apos;s name to restart it or shut it down.</source>
        <translation>Der Cluster gilt dann nicht mehr als Produktion. Sie müssen den Namen eines Knotens nicht mehr eingeben, um ihn neu zu starten oder herunterzufahren.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::EventList</name>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>No events yet.</source>
        <translation>Noch keine Ereignisse.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ExchangeController</name>
    <message>
        <source>Certificate dry run, %1</source>
        <translation>Zertifikat-Probelauf, %1</translation>
    </message>
    <message>
        <source>%1, issued by %2, expires %3, SHA-256 %4</source>
        <translation>%1, ausgestellt von %2, gültig bis %3, SHA-256 %4</translation>
    </message>
    <message>
        <source>Covers %1</source>
        <translation>Deckt %1 ab</translation>
    </message>
    <message>
        <source>Does not cover %1</source>
        <translation>Deckt %1 nicht ab</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ExchangePage</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Issued by</source>
        <translation>Ausgestellt von</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>Gültig</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>%1, matches</source>
        <translation>%1, passt</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>Fehlt</translation>
    </message>
    <message>
        <source>Chain</source>
        <translation>Kette</translation>
    </message>
    <message>
        <source>No intermediates</source>
        <translation>Keine Zwischenzertifikate</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>CN, SAN</source>
        <translation>CN, SAN</translation>
    </message>
    <message>
        <source>SAN</source>
        <translation>SAN</translation>
    </message>
    <message>
        <source>Self-signed</source>
        <translation>Selbstsigniert</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>New certificate</source>
        <translation>Neues Zertifikat</translation>
    </message>
    <message>
        <source>Certificate to replace</source>
        <translation>Zu ersetzendes Zertifikat</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>Dateien auswählen…</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Required names</source>
        <translation>Erforderliche Namen</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <translation>Endpunkte</translation>
    </message>
    <message>
        <source>No certificate selected.</source>
        <translation>Kein Zertifikat ausgewählt.</translation>
    </message>
    <message>
        <source>Drop the certificate, intermediates and private key here, in any common format. You can also paste them, or paste the HOST:PORT of a server.</source>
        <translation>Ziehen Sie Zertifikat, Zwischenzertifikate und privaten Schlüssel in einem gängigen Format hierher. Sie können sie auch einfügen, ebenso HOST:PORT eines Servers.</translation>
    </message>
    <message>
        <source>Save report…</source>
        <translation>Bericht speichern…</translation>
    </message>
    <message>
        <source>Roll back…</source>
        <translation>Zurücksetzen…</translation>
    </message>
    <message>
        <source>Stop monitoring</source>
        <translation>Überwachung beenden</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Install certificate…</source>
        <translation>Zertifikat installieren…</translation>
    </message>
    <message>
        <source>Endpoints of %1</source>
        <translation>Endpunkte von %1</translation>
    </message>
    <message>
        <source>Checking all endpoints…</source>
        <translation>Alle Endpunkte werden geprüft…</translation>
    </message>
    <message>
        <source>Saving the files…</source>
        <translation>Dateien werden gespeichert…</translation>
    </message>
    <message>
        <source>Sending the certificate…</source>
        <translation>Zertifikat wird gesendet…</translation>
    </message>
    <message>
        <source>Quorate does a dry run first. Nothing changes until you confirm.</source>
        <translation>Quorate führt zuerst einen Probelauf aus. Bis zu Ihrer Bestätigung wird nichts geändert.</translation>
    </message>
    <message>
        <source>On this product, the certificate must be installed manually. Quorate saves the files, shows the steps and monitors the endpoints until they serve the new certificate.</source>
        <translation>Bei diesem Produkt muss das Zertifikat manuell installiert werden. Quorate speichert die Dateien, zeigt die Schritte an und überwacht die Endpunkte, bis sie das neue Zertifikat ausliefern.</translation>
    </message>
    <message>
        <source>Installation takes a few minutes. The current certificate and key are saved for rollback.</source>
        <translation>Die Installation dauert einige Minuten. Das aktuelle Zertifikat und sein Schlüssel werden für das Zurücksetzen gesichert.</translation>
    </message>
    <message>
        <source>Save files</source>
        <translation>Dateien speichern</translation>
    </message>
    <message>
        <source>Choose certificate, intermediates or private key</source>
        <translation>Zertifikat, Zwischenzertifikate oder privaten Schlüssel auswählen</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Certificates (*.pem *.crt *.cer *.der *.p7b *.p12 *.pfx *.jks *.jceks *.zip *.key)</source>
        <translation>Zertifikate (*.pem *.crt *.cer *.der *.p7b *.p12 *.pfx *.jks *.jceks *.zip *.key)</translation>
    </message>
    <message>
        <source>Replace the certificate of %1</source>
        <translation>Zertifikat von %1 ersetzen</translation>
    </message>
    <message>
        <source>Install certificate</source>
        <translation>Zertifikat installieren</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>Roll back the certificate of %1</source>
        <translation>Zertifikat von %1 zurücksetzen</translation>
    </message>
    <message>
        <source>Restore previous certificate</source>
        <translation>Vorheriges Zertifikat wiederherstellen</translation>
    </message>
    <message>
        <source>Save dry run report</source>
        <translation>Bericht des Probelaufs speichern</translation>
    </message>
    <message>
        <source>Text files (*.txt)</source>
        <translation>Textdateien (*.txt)</translation>
    </message>
</context>
<context>
    <name>quorate::ui::FilterBar</name>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>quorate::ui::FingerprintPage</name>
    <message>
        <source>Add CA…</source>
        <translation>CA hinzufügen…</translation>
    </message>
    <message>
        <source>The cluster&apos;s administrator has confirmed these fingerprints</source>
        <translation>Die Administration des Clusters hat diese Fingerabdrücke bestätigt</translation>
    </message>
    <message>
        <source>The fingerprint matches the one on the node&apos;s console</source>
        <translation>Der Fingerabdruck stimmt mit dem auf der Konsole des Knotens überein</translation>
    </message>
    <message>
        <source>This file changes which CAs or publishers are trusted. Is that expected? Nothing has been sent.</source>
        <translation>Diese Datei ändert, welchen CAs oder Herausgebern vertraut wird. Ist das beabsichtigt? Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>The certificate has changed since you trusted it. Was it renewed? Nothing has been sent.</source>
        <translation>Das Zertifikat hat sich geändert, seit Sie ihm vertraut haben. Wurde es erneuert? Es wurde nichts gesendet.</translation>
    </message>
    <message>
        <source>Do you trust this certificate? Nothing has been sent yet.</source>
        <translation>Vertrauen Sie diesem Zertifikat? Es wurde noch nichts gesendet.</translation>
    </message>
    <message>
        <source>Choose a CA certificate</source>
        <translation>CA-Zertifikat auswählen</translation>
    </message>
    <message>
        <source>PEM files (*.pem *.crt *.cer)</source>
        <translation>PEM-Dateien (*.pem *.crt *.cer)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>quorate::ui::GuideWindow</name>
    <message>
        <source>Guide</source>
        <translation>Handbuch</translation>
    </message>
    <message>
        <source>Search the guide</source>
        <translation>Handbuch durchsuchen</translation>
    </message>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message>
        <source>Page</source>
        <translation>Seite</translation>
    </message>
    <message>
        <source>No page contains &quot;%1&quot;.</source>
        <translation>Keine Seite enthält „%1“.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::GuidedStep</name>
    <message>
        <source>Open in browser</source>
        <translation>Im Browser öffnen</translation>
    </message>
    <message>
        <source>Instructions</source>
        <translation>Anleitung</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>What to look for</source>
        <translation>Worauf zu achten ist</translation>
    </message>
    <message>
        <source>Confirm</source>
        <translation>Bestätigen</translation>
    </message>
    <message>
        <source>Manual step on %1</source>
        <translation>Manueller Schritt auf %1</translation>
    </message>
    <message>
        <source>Manual step</source>
        <translation>Manueller Schritt</translation>
    </message>
</context>
<context>
    <name>quorate::ui::HappenedChart</name>
    <message>
        <source>Events by cluster</source>
        <translation>Ereignisse nach Cluster</translation>
    </message>
    <message>
        <source>no events</source>
        <translation>keine Ereignisse</translation>
    </message>
</context>
<context>
    <name>quorate::ui::HomePage</name>
    <message>
        <source>Needs attention</source>
        <translation>Handlungsbedarf</translation>
    </message>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
    <message>
        <source>Clusters</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Events in the last 24 hours</source>
        <translation>Ereignisse der letzten 24 Stunden</translation>
    </message>
    <message>
        <source>Events to show</source>
        <translation>Anzuzeigende Ereignisse</translation>
    </message>
    <message>
        <source>Planned</source>
        <translation>Geplant</translation>
    </message>
    <message>
        <source>Unplanned</source>
        <translation>Ungeplant</translation>
    </message>
    <message>
        <source>All events</source>
        <translation>Alle Ereignisse</translation>
    </message>
    <message>
        <source>No such events have been recorded.</source>
        <translation>Es wurden keine solchen Ereignisse aufgezeichnet.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::HostsPage</name>
    <message>
        <source>Testing…</source>
        <translation>Test läuft…</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Nicht bereit</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>%1, response %2, status %3:</source>
        <translation>%1, Antwort %2, Status %3:</translation>
    </message>
    <message>
        <source>%1, response %2:</source>
        <translation>%1, Antwort %2:</translation>
    </message>
    <message>
        <source>%1, jq output:</source>
        <translation>%1, Ausgabe von jq:</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>All hosts of the cluster: host, user@host or host:port</source>
        <translation>Alle Hosts des Clusters: host, user@host oder host:port</translation>
    </message>
    <message>
        <source>Cluster name</source>
        <translation>Clustername</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>Optional</translation>
    </message>
    <message>
        <source>SSH configuration</source>
        <translation>SSH-Konfiguration</translation>
    </message>
    <message>
        <source>Optional; used instead of your own</source>
        <translation>Optional; wird statt Ihrer eigenen verwendet</translation>
    </message>
    <message>
        <source>Choose an SSH configuration</source>
        <translation>SSH-Konfiguration auswählen</translation>
    </message>
    <message>
        <source>Show raw responses</source>
        <translation>Rohdaten der Antworten anzeigen</translation>
    </message>
    <message>
        <source>Raw responses</source>
        <translation>Rohdaten der Antworten</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Auswählen…</translation>
    </message>
    <message>
        <source>API user name</source>
        <translation>API-Benutzername</translation>
    </message>
    <message>
        <source>CA that signed the hosts&apos; HTTPS certificates</source>
        <translation>CA, die die HTTPS-Zertifikate der Hosts signiert hat</translation>
    </message>
    <message>
        <source>Optional; otherwise you verify each fingerprint</source>
        <translation>Optional; andernfalls prüfen Sie jeden Fingerabdruck</translation>
    </message>
    <message>
        <source>Choose a CA certificate</source>
        <translation>CA-Zertifikat auswählen</translation>
    </message>
    <message>
        <source>Saved in the keychain. If empty, Quorate prompts when needed</source>
        <translation>Wird im Schlüsselbund gespeichert. Wenn leer, fragt Quorate bei Bedarf nach</translation>
    </message>
    <message>
        <source>%1 (invalid definition)</source>
        <translation>%1 (ungültige Definition)</translation>
    </message>
    <message>
        <source>This definition was tested only against a simulation, not against the real product. Test the hosts first, and compare the result with the product&apos;s own console. The cluster starts in read-only mode, which you can turn off in the Cluster menu.</source>
        <translation>Diese Definition wurde nur mit einer Simulation getestet, nicht mit dem echten Produkt. Testen Sie zuerst die Hosts und vergleichen Sie das Ergebnis mit der Konsole des Produkts. Der Cluster ist zunächst schreibgeschützt; das können Sie im Menü „Cluster“ ändern.</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>Leader</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ImportDialog</name>
    <message>
        <source>Skip this column</source>
        <translation>Spalte überspringen</translation>
    </message>
    <message>
        <source>Start time</source>
        <translation>Startzeit</translation>
    </message>
    <message>
        <source>End time</source>
        <translation>Endzeit</translation>
    </message>
    <message>
        <source>Start (time of day only)</source>
        <translation>Beginn (nur Uhrzeit)</translation>
    </message>
    <message>
        <source>End (time of day only)</source>
        <translation>Ende (nur Uhrzeit)</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Time of event or denial</source>
        <translation>Zeit des Ereignisses oder der Ablehnung</translation>
    </message>
    <message>
        <source>Event type</source>
        <translation>Ereignistyp</translation>
    </message>
    <message>
        <source>Number of licences</source>
        <translation>Lizenzanzahl</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Pool</source>
        <translation>Pool</translation>
    </message>
    <message>
        <source>Reason for denial</source>
        <translation>Ablehnungsgrund</translation>
    </message>
    <message>
        <source>Import %1</source>
        <translation>%1 importieren</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message>
        <source>Applies to times that have no time zone. The preview shows all times in %1.</source>
        <translation>Gilt für Zeitangaben ohne Zeitzone. Die Vorschau zeigt alle Zeiten in %1.</translation>
    </message>
    <message>
        <source>Date format</source>
        <translation>Datumsformat</translation>
    </message>
    <message>
        <source>Detect automatically</source>
        <translation>Automatisch erkennen</translation>
    </message>
    <message>
        <source>Day first</source>
        <translation>Tag zuerst</translation>
    </message>
    <message>
        <source>Month first</source>
        <translation>Monat zuerst</translation>
    </message>
    <message>
        <source>Year first</source>
        <translation>Jahr zuerst</translation>
    </message>
    <message>
        <source>Date of the first line</source>
        <translation>Datum der ersten Zeile</translation>
    </message>
    <message>
        <source>YYYY-MM-DD</source>
        <translation>JJJJ-MM-TT</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>Rejected rows</source>
        <translation>Verworfene Zeilen</translation>
    </message>
    <message>
        <source>Line</source>
        <translation>Zeile</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>No rows were rejected.</source>
        <translation>Es wurden keine Zeilen verworfen.</translation>
    </message>
    <message>
        <source>Custom attribute</source>
        <translation>Eigenes Attribut</translation>
    </message>
    <message>
        <source>No rows can be read with these settings.</source>
        <translation>Mit diesen Einstellungen kann keine Zeile gelesen werden.</translation>
    </message>
    <message>
        <source>Each session needs a start time, and an end time or a duration.</source>
        <translation>Jede Sitzung braucht eine Startzeit sowie eine Endzeit oder eine Dauer.</translation>
    </message>
    <message>
        <source>Rejected rows (first %1 of %2)</source>
        <translation>Verworfene Zeilen (erste %1 von %2)</translation>
    </message>
    <message>
        <source>Rejected rows (%1)</source>
        <translation>Verworfene Zeilen (%1)</translation>
    </message>
    <message>
        <source>Reading the file…</source>
        <translation>Datei wird gelesen…</translation>
    </message>
    <message>
        <source>Select the columns that contain the start and end of each session. Quorate remembers your choice for files with the same header.</source>
        <translation>Wählen Sie die Spalten mit Beginn und Ende der Sitzungen aus. Quorate merkt sich die Zuordnung für Dateien mit derselben Kopfzeile.</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>Spalte</translation>
    </message>
    <message>
        <source>Import as</source>
        <translation>Importieren als</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>Beispiele</translation>
    </message>
</context>
<context>
    <name>quorate::ui::JudgeController</name>
    <message>
        <source>Pasted text</source>
        <translation>Eingefügter Text</translation>
    </message>
</context>
<context>
    <name>quorate::ui::JudgeDialog</name>
    <message>
        <source>Verify certificate</source>
        <translation>Zertifikat prüfen</translation>
    </message>
    <message>
        <source>Check whether clients would trust a server certificate. Choose or drop its files, or paste the certificate or the HOST:PORT of a server. Nothing is changed or saved.</source>
        <translation>Prüfen Sie, ob Clients einem Serverzertifikat vertrauen würden. Wählen Sie die Dateien aus, ziehen Sie sie hierher oder fügen Sie das Zertifikat oder HOST:PORT eines Servers ein. Es wird nichts geändert oder gespeichert.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>Dateien auswählen…</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Host name</source>
        <translation>Hostname</translation>
    </message>
    <message>
        <source>Any</source>
        <translation>Beliebig</translation>
    </message>
    <message>
        <source>Add CA file…</source>
        <translation>CA-Datei hinzufügen…</translation>
    </message>
    <message>
        <source>Use system CAs only</source>
        <translation>Nur System-CAs verwenden</translation>
    </message>
    <message>
        <source>Trusted CAs</source>
        <translation>Vertrauenswürdige CAs</translation>
    </message>
    <message>
        <source>Verify as of</source>
        <translation>Prüfzeitpunkt</translation>
    </message>
    <message>
        <source>Choose certificates to verify</source>
        <translation>Zu prüfende Zertifikate auswählen</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Choose CA certificates</source>
        <translation>CA-Zertifikate auswählen</translation>
    </message>
    <message>
        <source>System CAs</source>
        <translation>System-CAs</translation>
    </message>
    <message>
        <source>%1 and system CAs</source>
        <translation>%1 und System-CAs</translation>
    </message>
    <message>
        <source>Connecting to the endpoint…</source>
        <translation>Verbindung zum Endpunkt wird hergestellt…</translation>
    </message>
    <message>
        <source>Now, or a date such as 2027-01-31</source>
        <translation>Jetzt oder ein Datum wie 2027-01-31</translation>
    </message>
</context>
<context>
    <name>quorate::ui::LaneChart</name>
    <message>
        <source>Run timeline</source>
        <translation>Zeitverlauf des Laufs</translation>
    </message>
    <message>
        <source>%1 %2, %3 to %4</source>
        <translation>%1 %2, %3 bis %4</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1: %2.</translation>
    </message>
    <message>
        <source>no steps planned</source>
        <translation>keine Schritte geplant</translation>
    </message>
    <message>
        <source>Voters ready, observed: %1.</source>
        <translation>Bereite Stimmen, beobachtet: %1.</translation>
    </message>
    <message>
        <source>Nodes ready, observed: %1.</source>
        <translation>Bereite Knoten, beobachtet: %1.</translation>
    </message>
    <message>
        <source>Forecast: %1.</source>
        <translation>Prognose: %1.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>%1, %2: %3, %4</source>
        <translation>%1, %2: %3, %4</translation>
    </message>
</context>
<context>
    <name>quorate::ui::LanguageMenu</name>
    <message>
        <source>La&amp;nguage</source>
        <translation>&amp;Sprache</translation>
    </message>
    <message>
        <source>&amp;System language (%1)</source>
        <translation>&amp;Systemsprache (%1)</translation>
    </message>
    <message>
        <source>Language saved</source>
        <translation>Sprache gespeichert</translation>
    </message>
    <message>
        <source>The new language applies the next time you start Quorate.</source>
        <translation>Die neue Sprache gilt ab dem nächsten Start von Quorate.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::LicencesPage</name>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>Not reported</source>
        <translation>Nicht gemeldet</translation>
    </message>
    <message>
        <source>Licence</source>
        <translation>Lizenz</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Ablauf</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Licences</source>
        <translation>Lizenzen</translation>
    </message>
    <message>
        <source>No node reports a licence.</source>
        <translation>Kein Knoten meldet eine Lizenz.</translation>
    </message>
    <message>
        <source>The licences have not been loaded yet.</source>
        <translation>Die Lizenzen wurden noch nicht geladen.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::Links</name>
    <message>
        <source>No cluster is connected</source>
        <translation>Es ist kein Cluster verbunden</translation>
    </message>
    <message>
        <source>Connect to the cluster that this package is for, then open the package again.</source>
        <translation>Verbinden Sie den Cluster, für den dieses Paket bestimmt ist, und öffnen Sie das Paket dann erneut.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::LogDialog</name>
    <message>
        <source>Logs of %1 (last 15 minutes)</source>
        <translation>Protokolle von %1 (letzte 15 Minuten)</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>Automatisch aktualisieren</translation>
    </message>
    <message>
        <source>No log entries.</source>
        <translation>Keine Protokolleinträge.</translation>
    </message>
    <message>
        <source>No log entries match the search.</source>
        <translation>Keine Protokolleinträge entsprechen der Suche.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::MainWindow</name>
    <message>
        <source>Quorate</source>
        <translation>Quorate</translation>
    </message>
    <message>
        <source>%1 — Quorate</source>
        <translation>%1 — Quorate</translation>
    </message>
    <message>
        <source>Waiting for the keychain. You may need to unlock it.</source>
        <translation>Quorate wartet auf den Schlüsselbund. Möglicherweise müssen Sie ihn entsperren.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::MatrixView</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Products on each node</source>
        <translation>Produkte auf jedem Knoten</translation>
    </message>
</context>
<context>
    <name>quorate::ui::MembersPage</name>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Voter</source>
        <translation>Stimmberechtigt</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Ausgefallen</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Not a member</source>
        <translation>Kein Mitglied</translation>
    </message>
    <message>
        <source>Can join</source>
        <translation>Kann beitreten</translation>
    </message>
    <message>
        <source>Not ready</source>
        <translation>Nicht bereit</translation>
    </message>
    <message>
        <source>Learner: it does not vote yet</source>
        <translation>Learner: noch nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>Reset it before it rejoins. Quorate cannot verify the reset</source>
        <translation>Vor dem erneuten Beitritt zurücksetzen. Quorate kann das nicht prüfen</translation>
    </message>
    <message>
        <source>Out of sync</source>
        <translation>Nicht synchron</translation>
    </message>
    <message>
        <source>Its products or version differ from the members&apos;</source>
        <translation>Produkte oder Version weichen von den Mitgliedern ab</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Joining</source>
        <translation>Tritt bei</translation>
    </message>
    <message>
        <source>Receiving the cluster&apos;s data; it does not vote yet</source>
        <translation>Empfängt die Daten des Clusters; noch nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Members and available nodes</source>
        <translation>Mitglieder und verfügbare Knoten</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>No members to show.</source>
        <translation>Keine Mitglieder anzuzeigen.</translation>
    </message>
    <message>
        <source>They appear when a node responds.</source>
        <translation>Sie erscheinen, sobald ein Knoten antwortet.</translation>
    </message>
    <message>
        <source>Replace…</source>
        <translation>Ersetzen…</translation>
    </message>
    <message>
        <source>Remove…</source>
        <translation>Entfernen…</translation>
    </message>
    <message>
        <source>Add to cluster…</source>
        <translation>Zum Cluster hinzufügen…</translation>
    </message>
    <message>
        <source>Impact</source>
        <translation>Auswirkungen</translation>
    </message>
    <message>
        <source>Select a node to see the impact of removing or adding it.</source>
        <translation>Wählen Sie einen Knoten aus, um die Auswirkungen des Entfernens oder Hinzufügens zu sehen.</translation>
    </message>
    <message>
        <source>To add a node</source>
        <translation>Knoten hinzufügen</translation>
    </message>
    <message>
        <source>Replace %1</source>
        <translation>%1 ersetzen</translation>
    </message>
    <message>
        <source>Select the node that will take its place.</source>
        <translation>Wählen Sie den Knoten aus, der ihn ersetzen soll.</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Sync products</source>
        <translation>Produkte synchronisieren</translation>
    </message>
    <message>
        <source>The products were synced to %1. It is not a member yet.</source>
        <translation>Die Produkte auf %1 wurden synchronisiert. Der Knoten ist noch kein Mitglied.</translation>
    </message>
    <message>
        <source>Continue replacement…</source>
        <translation>Ersetzen fortsetzen…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Add to cluster</source>
        <translation>Zum Cluster hinzufügen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::MenuBar</name>
    <message>
        <source>&amp;Node</source>
        <translation>&amp;Knoten</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>&amp;Connect…</source>
        <translation>&amp;Verbinden…</translation>
    </message>
    <message>
        <source>&amp;Open file…</source>
        <translation>&amp;Datei öffnen…</translation>
    </message>
    <message>
        <source>Ver&amp;ify certificate…</source>
        <translation>&amp;Zertifikat verifizieren…</translation>
    </message>
    <message>
        <source>&amp;All clusters</source>
        <translation>Alle C&amp;luster</translation>
    </message>
    <message>
        <source>&amp;Upgrade…</source>
        <translation>&amp;Upgrade…</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>A&amp;ktualisieren</translation>
    </message>
    <message>
        <source>&amp;Sign in…</source>
        <translation>&amp;Anmelden…</translation>
    </message>
    <message>
        <source>Rea&amp;d-only</source>
        <translation>Sc&amp;hreibgeschützt</translation>
    </message>
    <message>
        <source>Rena&amp;me…</source>
        <translation>Umbe&amp;nennen…</translation>
    </message>
    <message>
        <source>Maintenance &amp;lease…</source>
        <translation>&amp;Wartungssperre…</translation>
    </message>
    <message>
        <source>&amp;Voters…</source>
        <translation>Stimmberechtigte Kn&amp;oten…</translation>
    </message>
    <message>
        <source>Remove &amp;from Quorate…</source>
        <translation>Aus &amp;Quorate entfernen…</translation>
    </message>
    <message>
        <source>Aler&amp;ts…</source>
        <translation>Alar&amp;me…</translation>
    </message>
    <message>
        <source>Close &amp;window</source>
        <translation>Fenster &amp;schließen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>Reco&amp;nnect…</source>
        <translation>&amp;Erneut verbinden…</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;Copy rows as text</source>
        <translation>Zeilen als &amp;Text kopieren</translation>
    </message>
    <message>
        <source>Copy rows as C&amp;SV</source>
        <translation>Zeilen als &amp;CSV kopieren</translation>
    </message>
    <message>
        <source>&amp;Filter</source>
        <translation>&amp;Filtern</translation>
    </message>
    <message>
        <source>&amp;Runs</source>
        <translation>&amp;Läufe</translation>
    </message>
    <message>
        <source>&amp;Pending cleanup</source>
        <translation>&amp;Aufräumaufgaben</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>S&amp;ystem theme</source>
        <translation>S&amp;ystemdesign</translation>
    </message>
    <message>
        <source>&amp;Light theme</source>
        <translation>&amp;Helles Design</translation>
    </message>
    <message>
        <source>&amp;Dark theme</source>
        <translation>&amp;Dunkles Design</translation>
    </message>
    <message>
        <source>&amp;High contrast</source>
        <translation>Hoher &amp;Kontrast</translation>
    </message>
    <message>
        <source>Text &amp;size</source>
        <translation>Schrift&amp;größe</translation>
    </message>
    <message>
        <source>Lar&amp;ger text</source>
        <translation>&amp;Größere Schrift</translation>
    </message>
    <message>
        <source>S&amp;maller text</source>
        <translation>&amp;Kleinere Schrift</translation>
    </message>
    <message>
        <source>S&amp;ystem text size</source>
        <translation>&amp;Systemschriftgröße</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;Guide</source>
        <translation>&amp;Handbuch</translation>
    </message>
    <message>
        <source>&amp;Save support bundle…</source>
        <translation>&amp;Supportpaket speichern…</translation>
    </message>
    <message>
        <source>Open &amp;log folder</source>
        <translation>&amp;Protokollordner öffnen</translation>
    </message>
    <message>
        <source>&amp;About Quorate</source>
        <translation>&amp;Über Quorate</translation>
    </message>
    <message>
        <source>Open a cluster file, kubeconfig, package or certificate</source>
        <translation>Clusterdatei, kubeconfig, Paket oder Zertifikat öffnen</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Cluster files (*.json)</source>
        <translation>Clusterdateien (*.json)</translation>
    </message>
</context>
<context>
    <name>quorate::ui::MeteringController</name>
    <message>
        <source>Saved to %1.</source>
        <translation>Gespeichert unter %1.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::MeteringPane</name>
    <message>
        <source>The import was undone.</source>
        <translation>Der Import wurde rückgängig gemacht.</translation>
    </message>
    <message>
        <source>Usage by day and hour</source>
        <translation>Nutzung nach Wochentag und Uhrzeit</translation>
    </message>
    <message>
        <source>All clusters (In use now: %1 only)</source>
        <translation>Alle Cluster (Aktuell belegt: nur %1)</translation>
    </message>
    <message>
        <source>Loading usage data…</source>
        <translation>Nutzungsdaten werden geladen…</translation>
    </message>
    <message>
        <source>The usage data could not be loaded.</source>
        <translation>Die Nutzungsdaten konnten nicht geladen werden.</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>There is no usage data yet.</source>
        <translation>Es gibt noch keine Nutzungsdaten.</translation>
    </message>
    <message>
        <source>Import a CSV, TSV or Excel file, a FlexNet log or lmstat output.</source>
        <translation>Importieren Sie eine CSV-, TSV- oder Excel-Datei, ein FlexNet-Protokoll oder eine lmstat-Ausgabe.</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Import usage data</source>
        <translation>Nutzungsdaten importieren</translation>
    </message>
    <message>
        <source>Tables and logs (*.csv *.tsv *.txt *.log *.xlsx *.gz)</source>
        <translation>Tabellen und Protokolle (*.csv *.tsv *.txt *.log *.xlsx *.gz)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Importing…</source>
        <translation>Import läuft…</translation>
    </message>
    <message>
        <source>Undo import</source>
        <translation>Import rückgängig machen</translation>
    </message>
    <message>
        <source>Show rejected rows</source>
        <translation>Verworfene Zeilen anzeigen</translation>
    </message>
    <message>
        <source>Rejected rows</source>
        <translation>Verworfene Zeilen</translation>
    </message>
    <message>
        <source>The first %1 are listed.</source>
        <translation>Die ersten %1 sind aufgeführt.</translation>
    </message>
    <message>
        <source>Correct the file and import it again. Rows that are already stored are not counted twice.</source>
        <translation>Korrigieren Sie die Datei und importieren Sie sie erneut. Bereits gespeicherte Zeilen werden nicht doppelt gezählt.</translation>
    </message>
    <message>
        <source>Line</source>
        <translation>Zeile</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Ursache</translation>
    </message>
    <message>
        <source>1 session</source>
        <translation>1 Sitzung</translation>
    </message>
    <message>
        <source>%1 sessions</source>
        <translation>%1 Sitzungen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::MethodPage</name>
    <message>
        <source>Not applicable: %1 %2</source>
        <translation>Nicht anwendbar: %1 %2</translation>
    </message>
    <message>
        <source>Users stay connected</source>
        <translation>Benutzer bleiben verbunden</translation>
    </message>
    <message>
        <source>Users are disconnected</source>
        <translation>Benutzer werden getrennt</translation>
    </message>
    <message>
        <source>Keeps the cluster</source>
        <translation>Behält den Cluster bei</translation>
    </message>
    <message>
        <source>Rebuilds the cluster</source>
        <translation>Baut den Cluster neu auf</translation>
    </message>
    <message>
        <source>Can skip versions</source>
        <translation>Kann Versionen überspringen</translation>
    </message>
    <message>
        <source>One version at a time</source>
        <translation>Eine Version nach der anderen</translation>
    </message>
    <message>
        <source>About %1, based on earlier runs</source>
        <translation>Etwa %1, basierend auf früheren Läufen</translation>
    </message>
    <message>
        <source>About %1</source>
        <translation>Etwa %1</translation>
    </message>
    <message>
        <source>Methods for this system</source>
        <translation>Verfahren für dieses System</translation>
    </message>
    <message>
        <source>No procedure is available for this system.</source>
        <translation>Für dieses System ist kein Verfahren verfügbar.</translation>
    </message>
    <message>
        <source>Add a procedure to the procedures folder in Quorate&apos;s home folder, then restart Quorate.</source>
        <translation>Legen Sie ein Verfahren im Ordner „procedures“ des Quorate-Datenordners ab und starten Sie Quorate neu.</translation>
    </message>
    <message>
        <source>A custom procedure cannot be used. %1 %2</source>
        <translation>Ein eigenes Verfahren kann nicht verwendet werden. %1 %2</translation>
    </message>
    <message>
        <source>Method details</source>
        <translation>Details zum Verfahren</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Maintenance window</source>
        <translation>Wartungsfenster</translation>
    </message>
    <message>
        <source>Optional. Times are in this computer&apos;s time zone. The run pauses rather than start a node that would not finish in time.</source>
        <translation>Optional. Es gilt die Zeitzone dieses Computers. Der Lauf hält an, statt mit einem Knoten zu beginnen, der nicht rechtzeitig fertig würde.</translation>
    </message>
    <message>
        <source>Earliest start</source>
        <translation>Frühester Beginn</translation>
    </message>
    <message>
        <source>Latest end</source>
        <translation>Spätestes Ende</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Verfahren</translation>
    </message>
    <message>
        <source>None selected</source>
        <translation>Keines ausgewählt</translation>
    </message>
    <message>
        <source>User impact</source>
        <translation>Auswirkung auf Benutzer</translation>
    </message>
    <message>
        <source>Supported versions</source>
        <translation>Unterstützte Versionen</translation>
    </message>
    <message>
        <source>Stabilisation time</source>
        <translation>Stabilisierungszeit</translation>
    </message>
    <message>
        <source>%1 after each node</source>
        <translation>%1 nach jedem Knoten</translation>
    </message>
    <message>
        <source>Rollback</source>
        <translation>Rollback</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
</context>
<context>
    <name>quorate::ui::NeedList</name>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>since %1 (%2)</source>
        <translation>seit %1 (%2)</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Handlungsbedarf</translation>
    </message>
</context>
<context>
    <name>quorate::ui::NodeActions</name>
    <message>
        <source>Also delete pods that will not be recreated on another node</source>
        <translation>Auch Pods löschen, die auf keinem anderen Knoten neu erstellt werden</translation>
    </message>
    <message>
        <source>Also delete pods with local data, which will be lost</source>
        <translation>Auch Pods mit lokalen Daten löschen; die Daten gehen verloren</translation>
    </message>
    <message>
        <source>%1: quorum check failed</source>
        <translation>%1: Quorumprüfung nicht bestanden</translation>
    </message>
    <message>
        <source>%1: quorum check inconclusive</source>
        <translation>%1: Quorumprüfung ohne Ergebnis</translation>
    </message>
    <message>
        <source>&amp;Cordon…</source>
        <translation>&amp;Sperren…</translation>
    </message>
    <message>
        <source>&amp;Drain…</source>
        <translation>&amp;Leeren…</translation>
    </message>
    <message>
        <source>&amp;Return to service…</source>
        <translation>Wieder in &amp;Betrieb nehmen…</translation>
    </message>
    <message>
        <source>Re&amp;boot…</source>
        <translation>&amp;Neu starten…</translation>
    </message>
    <message>
        <source>&amp;Shut down…</source>
        <translation>&amp;Herunterfahren…</translation>
    </message>
    <message>
        <source>Clear lo&amp;gs…</source>
        <translation>Protokolle l&amp;öschen…</translation>
    </message>
    <message>
        <source>Select a node first</source>
        <translation>Wählen Sie zuerst einen Knoten aus</translation>
    </message>
    <message>
        <source>Read-only mode is on. Turn it off in the Cluster menu</source>
        <translation>Der Schreibschutz ist aktiv. Schalten Sie ihn im Menü „Cluster“ aus</translation>
    </message>
    <message>
        <source>Quorate cannot perform this action on this cluster. Perform it on the node itself</source>
        <translation>Quorate kann diese Aktion auf diesem Cluster nicht ausführen. Führen Sie sie direkt auf dem Knoten aus</translation>
    </message>
    <message>
        <source>No node selected</source>
        <translation>Kein Knoten ausgewählt</translation>
    </message>
    <message>
        <source>Stop &amp;waiting</source>
        <translation>Nicht mehr &amp;warten</translation>
    </message>
    <message>
        <source>Stop &amp;draining</source>
        <translation>Leeren &amp;abbrechen</translation>
    </message>
    <message>
        <source>Nothing was sent to the node, so there is nothing to undo</source>
        <translation>An den Knoten wurde nichts gesendet, daher ist nichts rückgängig zu machen</translation>
    </message>
    <message>
        <source>Pods that have already moved stay where they are. The node accepts no new work until you return it to service</source>
        <translation>Bereits verschobene Pods bleiben, wo sie sind. Der Knoten nimmt keine neue Arbeit an, bis Sie ihn wieder in Betrieb nehmen</translation>
    </message>
    <message>
        <source>Start monitoring</source>
        <translation>Überwachung starten</translation>
    </message>
    <message>
        <source>Nothing. You perform the action on %1, and Quorate monitors it.</source>
        <translation>Nichts. Sie führen die Aktion auf %1 aus, und Quorate überwacht sie.</translation>
    </message>
    <message>
        <source>The cluster has been removed from Quorate.</source>
        <translation>Der Cluster wurde aus Quorate entfernt.</translation>
    </message>
    <message>
        <source>%1: in progress</source>
        <translation>%1: läuft</translation>
    </message>
    <message>
        <source>%1: done</source>
        <translation>%1: erledigt</translation>
    </message>
</context>
<context>
    <name>quorate::ui::NodeDoorActions</name>
    <message>
        <source>&amp;Web console</source>
        <translation>&amp;Web-Konsole</translation>
    </message>
    <message>
        <source>SS&amp;H terminal</source>
        <translation>SSH-&amp;Terminal</translation>
    </message>
    <message>
        <source>&amp;Logs</source>
        <translation>&amp;Protokolle</translation>
    </message>
    <message>
        <source>No web browser found</source>
        <translation>Kein Webbrowser gefunden</translation>
    </message>
    <message>
        <source>Open this address manually: %1</source>
        <translation>Öffnen Sie diese Adresse manuell: %1</translation>
    </message>
    <message>
        <source>No terminal application found</source>
        <translation>Keine Terminalanwendung gefunden</translation>
    </message>
    <message>
        <source>Connect manually: ssh %1</source>
        <translation>Verbinden Sie sich manuell: ssh %1</translation>
    </message>
</context>
<context>
    <name>quorate::ui::NodesPane</name>
    <message>
        <source>Updates</source>
        <translation>Updates</translation>
    </message>
    <message>
        <source>not checked yet</source>
        <translation>noch nicht geprüft</translation>
    </message>
    <message>
        <source>available</source>
        <translation>verfügbar</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>Reboot required</source>
        <translation>Neustart erforderlich</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>This node is not a voter</source>
        <translation>Dieser Knoten ist nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>Letzter Fehler</translation>
    </message>
    <message>
        <source>Last response</source>
        <translation>Letzte Antwort</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>none since Quorate started</source>
        <translation>keine seit dem Start von Quorate</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Rollen</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Festplatte</translation>
    </message>
    <message>
        <source>%1 free of %2</source>
        <translation>%1 von %2 frei</translation>
    </message>
    <message>
        <source>Scheduling</source>
        <translation>Zuteilung</translation>
    </message>
    <message>
        <source>cordoned, accepts no new work</source>
        <translation>gesperrt, nimmt keine neue Arbeit an</translation>
    </message>
    <message>
        <source>Staged</source>
        <translation>Bereitgestellt</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>gestoppt</translation>
    </message>
    <message>
        <source>last known: %1, %2 ago</source>
        <translation>zuletzt bekannt: %1, vor %2</translation>
    </message>
    <message>
        <source>Condition</source>
        <translation>Meldung</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>nicht erreichbar</translation>
    </message>
    <message>
        <source>does not list this node</source>
        <translation>führt diesen Knoten nicht auf</translation>
    </message>
    <message>
        <source>last contact %1 ago</source>
        <translation>letzter Kontakt vor %1</translation>
    </message>
    <message>
        <source>Filter nodes</source>
        <translation>Knoten filtern</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>No nodes match the filter.</source>
        <translation>Kein Knoten entspricht dem Filter.</translation>
    </message>
    <message>
        <source>Clear the filter to see all nodes.</source>
        <translation>Leeren Sie den Filter, um alle Knoten zu sehen.</translation>
    </message>
    <message>
        <source>No node selected</source>
        <translation>Kein Knoten ausgewählt</translation>
    </message>
    <message>
        <source>As seen by its peers</source>
        <translation>Aus Sicht der anderen Knoten</translation>
    </message>
</context>
<context>
    <name>quorate::ui::OverviewPane</name>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>No nodes are known yet.</source>
        <translation>Es sind noch keine Knoten bekannt.</translation>
    </message>
    <message>
        <source>Quorate is contacting the nodes in the cluster file.</source>
        <translation>Quorate kontaktiert die Knoten aus der Clusterdatei.</translation>
    </message>
    <message>
        <source>Quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>Voters ready</source>
        <translation>Bereite Stimmen</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Handlungsbedarf</translation>
    </message>
    <message>
        <source>Current work</source>
        <translation>Laufende Vorgänge</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>No events have been recorded yet.</source>
        <translation>Es wurden noch keine Ereignisse aufgezeichnet.</translation>
    </message>
    <message>
        <source>Availability</source>
        <translation>Verfügbarkeit</translation>
    </message>
    <message>
        <source>Nodes ready</source>
        <translation>Bereite Knoten</translation>
    </message>
    <message>
        <source>quorum needs %1</source>
        <translation>Quorum erfordert %1</translation>
    </message>
    <message>
        <source>%1 needed</source>
        <translation>%1 nötig</translation>
    </message>
    <message>
        <source>&lt;b&gt;Version&lt;/b&gt;&amp;nbsp; %1</source>
        <translation>&lt;b&gt;Version&lt;/b&gt;&amp;nbsp; %1</translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>Keine Probleme gefunden.</translation>
    </message>
    <message>
        <source>Unknown until the nodes respond.</source>
        <translation>Unbekannt, bis die Knoten antworten.</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Idle</source>
        <translation>Keine Vorgänge</translation>
    </message>
    <message>
        <source>Pending cleanup</source>
        <translation>Offene Aufräumaufgaben</translation>
    </message>
    <message>
        <source>Maintenance lease</source>
        <translation>Wartungssperre</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PackagePage</name>
    <message>
        <source>Package file</source>
        <translation>Paketdatei</translation>
    </message>
    <message>
        <source>Enter the path of the package file, or drop the file here</source>
        <translation>Geben Sie den Pfad der Paketdatei ein oder ziehen Sie die Datei hierher</translation>
    </message>
    <message>
        <source>Select file…</source>
        <translation>Datei auswählen…</translation>
    </message>
    <message>
        <source>Verify package</source>
        <translation>Paket verifizieren</translation>
    </message>
    <message>
        <source>Verifying the package</source>
        <translation>Paket wird verifiziert</translation>
    </message>
    <message>
        <source>Package details (signature verified)</source>
        <translation>Paketdetails (Signatur verifiziert)</translation>
    </message>
    <message>
        <source>Select a package</source>
        <translation>Paket auswählen</translation>
    </message>
    <message>
        <source>Packages (*.qpkg)</source>
        <translation>Pakete (*.qpkg)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Use a practice package</source>
        <translation>Übungspaket verwenden</translation>
    </message>
    <message>
        <source>Package</source>
        <translation>Paket</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Upgrades from</source>
        <translation>Upgrade von</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Signed by</source>
        <translation>Signiert von</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Hinweise</translation>
    </message>
</context>
<context>
    <name>quorate::ui::Pane</name>
    <message>
        <source>Overview</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Knoten</translation>
    </message>
    <message>
        <source>Upgrade</source>
        <translation>Upgrade</translation>
    </message>
    <message>
        <source>Products</source>
        <translation>Produkte</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Zertifikate</translation>
    </message>
    <message>
        <source>Metering</source>
        <translation>Nutzung</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Aktivität</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PeakChart</name>
    <message>
        <source>Peak usage</source>
        <translation>Spitzennutzung</translation>
    </message>
    <message>
        <source>%1: no data</source>
        <translation>%1: keine Daten</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 bis %2: %3</translation>
    </message>
    <message>
        <source>There is no data for this period.</source>
        <translation>Für diesen Zeitraum gibt es keine Daten.</translation>
    </message>
    <message>
        <source>From %1 to %2.</source>
        <translation>Von %1 bis %2.</translation>
    </message>
    <message>
        <source>Highest peak: %1.</source>
        <translation>Höchster Spitzenwert: %1.</translation>
    </message>
    <message>
        <source>Intervals at or above the limit of %1: %2 of %3.</source>
        <translation>Intervalle, die das Limit von %1 erreichen oder überschreiten: %2 von %3.</translation>
    </message>
    <message>
        <source>No data from %1 to %2.</source>
        <translation>Keine Daten von %1 bis %2.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PhaseBoard</name>
    <message>
        <source>Check</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Install</source>
        <translation>Installieren</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neustart</translation>
    </message>
    <message>
        <source>Verify</source>
        <translation>Kontrolle</translation>
    </message>
    <message>
        <source>Final steps</source>
        <translation>Abschluss</translation>
    </message>
    <message>
        <source>Not started</source>
        <translation>Nicht gestartet</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>Unvollständig</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PlainDialog</name>
    <message>
        <source>Select all</source>
        <translation>Alle auswählen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Type %1 to confirm:</source>
        <translation>Zur Bestätigung %1 eingeben:</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PlanPage</name>
    <message>
        <source>This plan downgrades to %1.</source>
        <translation>Dieser Plan führt ein Downgrade auf %1 durch.</translation>
    </message>
    <message>
        <source>This plan upgrades to %1.</source>
        <translation>Dieser Plan führt ein Upgrade auf %1 durch.</translation>
    </message>
    <message>
        <source>The estimated duration is %1.</source>
        <translation>Die geschätzte Dauer beträgt %1.</translation>
    </message>
    <message>
        <source>The estimated duration is %1, based on earlier runs on this cluster.</source>
        <translation>Die geschätzte Dauer beträgt %1, basierend auf früheren Läufen auf diesem Cluster.</translation>
    </message>
    <message>
        <source>It includes a planned outage.</source>
        <translation>Er enthält eine geplante Ausfallzeit.</translation>
    </message>
    <message>
        <source>The earliest start is %1.</source>
        <translation>Frühester Beginn ist %1.</translation>
    </message>
    <message>
        <source>The latest end is %1.</source>
        <translation>Spätestes Ende ist %1.</translation>
    </message>
    <message>
        <source>Forecast</source>
        <translation>Prognose</translation>
    </message>
    <message>
        <source>Plan steps</source>
        <translation>Schritte des Plans</translation>
    </message>
    <message>
        <source>No plan has been created.</source>
        <translation>Es wurde noch kein Plan erstellt.</translation>
    </message>
    <message>
        <source>The plan is based on the current status of the nodes.</source>
        <translation>Der Plan beruht auf dem aktuellen Status der Knoten.</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>Select a step to see only its commands</source>
        <translation>Wählen Sie einen Schritt aus, um nur dessen Befehle anzuzeigen</translation>
    </message>
    <message>
        <source>Before you start</source>
        <translation>Vor dem Start</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Zusammenfassung</translation>
    </message>
    <message>
        <source>Save plan…</source>
        <translation>Plan speichern…</translation>
    </message>
    <message>
        <source>Save plan</source>
        <translation>Plan speichern</translation>
    </message>
    <message>
        <source>Plans (*.yaml)</source>
        <translation>Pläne (*.yaml)</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>User impact</source>
        <translation>Auswirkung auf Benutzer</translation>
    </message>
    <message>
        <source>Plan hash</source>
        <translation>Plan-Hash</translation>
    </message>
    <message>
        <source>Definition hash</source>
        <translation>Definitions-Hash</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Simulating the plan with injected faults…</source>
        <translation>Plan wird mit künstlichen Fehlern simuliert…</translation>
    </message>
    <message>
        <source>Users will be disconnected during this run. Type &lt;b&gt;%1&lt;/b&gt; to confirm.</source>
        <translation>Während dieses Laufs werden Benutzer getrennt. Geben Sie zur Bestätigung &lt;b&gt;%1&lt;/b&gt; ein.</translation>
    </message>
    <message>
        <source>Type %1 to confirm</source>
        <translation>Geben Sie zur Bestätigung %1 ein</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PoolDialog</name>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Licences for %1</source>
        <translation>Lizenzen für %1</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Number of licences</source>
        <translation>Lizenzanzahl</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Licence number</source>
        <translation>Lizenznummer</translation>
    </message>
    <message>
        <source>Major version</source>
        <translation>Hauptversion</translation>
    </message>
    <message>
        <source>Enforcement</source>
        <translation>Durchsetzung</translation>
    </message>
    <message>
        <source>Reported by the cluster</source>
        <translation>Vom Cluster gemeldet</translation>
    </message>
    <message>
        <source>Applies from now on.</source>
        <translation>Gilt ab jetzt.</translation>
    </message>
    <message>
        <source>Also applies to past usage.</source>
        <translation>Gilt auch für die bisherige Nutzung.</translation>
    </message>
    <message>
        <source>Enter a whole number of 1 or more.</source>
        <translation>Geben Sie eine ganze Zahl ab 1 ein.</translation>
    </message>
    <message>
        <source>Peak usage was %1.</source>
        <translation>Der Spitzenwert lag bei %1.</translation>
    </message>
    <message>
        <source>Warning threshold: %1.</source>
        <translation>Warnschwelle: %1.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PracticeMenu</name>
    <message>
        <source>Restarts on the old version</source>
        <translation>Startet mit der alten Version neu</translation>
    </message>
    <message>
        <source>Stays down after a restart</source>
        <translation>Bleibt nach einem Neustart aus</translation>
    </message>
    <message>
        <source>Fails verification after an upgrade</source>
        <translation>Besteht die Verifizierung nach einem Upgrade nicht</translation>
    </message>
    <message>
        <source>Has a full disk</source>
        <translation>Hat eine volle Festplatte</translation>
    </message>
    <message>
        <source>Interrupts uploads</source>
        <translation>Bricht Uploads ab</translation>
    </message>
    <message>
        <source>Responds slowly</source>
        <translation>Antwortet langsam</translation>
    </message>
    <message>
        <source>Does not respond</source>
        <translation>Antwortet nicht</translation>
    </message>
    <message>
        <source>Sends invalid responses</source>
        <translation>Sendet ungültige Antworten</translation>
    </message>
    <message>
        <source>Responds with server errors</source>
        <translation>Antwortet mit Serverfehlern</translation>
    </message>
    <message>
        <source>Presents an untrusted certificate</source>
        <translation>Liefert ein nicht vertrauenswürdiges Zertifikat</translation>
    </message>
    <message>
        <source>&amp;Practice clusters</source>
        <translation>Übungs&amp;cluster</translation>
    </message>
    <message>
        <source>&amp;New practice cluster</source>
        <translation>&amp;Neuer Übungscluster</translation>
    </message>
    <message>
        <source>Stop %1</source>
        <translation>%1 stoppen</translation>
    </message>
    <message>
        <source>Start %1</source>
        <translation>%1 starten</translation>
    </message>
    <message>
        <source>Stopping %1…</source>
        <translation>%1 wird gestoppt…</translation>
    </message>
    <message>
        <source>Starting %1…</source>
        <translation>%1 wird gestartet…</translation>
    </message>
    <message>
        <source>Applying the change to %1…</source>
        <translation>Änderung wird auf %1 angewendet…</translation>
    </message>
    <message>
        <source>Power o&amp;ff</source>
        <translation>&amp;Ausschalten</translation>
    </message>
    <message>
        <source>Power o&amp;n</source>
        <translation>&amp;Einschalten</translation>
    </message>
    <message>
        <source>Starting a practice cluster with three nodes. This takes a few seconds.</source>
        <translation>Ein Übungscluster mit drei Knoten wird gestartet. Das dauert einige Sekunden.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ProductsPane</name>
    <message>
        <source>Pages</source>
        <translation>Seiten</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>Products</source>
        <translation>Produkte</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Sicherungen</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replikation</translation>
    </message>
    <message>
        <source>Licences</source>
        <translation>Lizenzen</translation>
    </message>
    <message>
        <source>Step %1 of %2 · %3 · %4</source>
        <translation>Schritt %1 von %2 · %3 · %4</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ProgressRow</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Cancel %1</source>
        <translation>%1 abbrechen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>quorate::ui::PropertyDialog</name>
    <message>
        <source>(hidden)</source>
        <translation>(ausgeblendet)</translation>
    </message>
    <message>
        <source>Properties of %1</source>
        <translation>Eigenschaften von %1</translation>
    </message>
    <message>
        <source>Property set</source>
        <translation>Eigenschaftsgruppe</translation>
    </message>
    <message>
        <source>In progress: %1</source>
        <translation>Läuft: %1</translation>
    </message>
    <message>
        <source>Properties</source>
        <translation>Eigenschaften</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>Eigenschaft</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Add…</source>
        <translation>Hinzufügen…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Redeploy afterwards</source>
        <translation>Danach neu ausrollen</translation>
    </message>
    <message>
        <source>Dry run</source>
        <translation>Probelauf</translation>
    </message>
    <message>
        <source>The cluster validates the changes without saving them</source>
        <translation>Der Cluster prüft die Änderungen, ohne sie zu speichern</translation>
    </message>
    <message>
        <source>Apply…</source>
        <translation>Anwenden…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Neu</translation>
    </message>
    <message>
        <source>No changes. Click a value to edit it.</source>
        <translation>Keine Änderungen. Klicken Sie auf einen Wert, um ihn zu bearbeiten.</translation>
    </message>
    <message>
        <source>Changes to apply:
%1</source>
        <translation>Anzuwendende Änderungen:
%1</translation>
    </message>
    <message>
        <source>Add property</source>
        <translation>Eigenschaft hinzufügen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Dry run passed: the cluster would accept the changes. Nothing was saved.</source>
        <translation>Probelauf erfolgreich: Der Cluster würde die Änderungen annehmen. Es wurde nichts gespeichert.</translation>
    </message>
    <message>
        <source>Your changes do not conflict with these. Nothing was sent. Review them, then apply again.</source>
        <translation>Ihre Änderungen stehen damit nicht in Konflikt. Es wurde nichts gesendet. Prüfen Sie die Werte und wenden Sie sie erneut an.</translation>
    </message>
    <message>
        <source>Your changes would overwrite %1. Nothing was sent. Review them, then apply again.</source>
        <translation>Ihre Änderungen würden %1 überschreiben. Es wurde nichts gesendet. Prüfen Sie die Werte und wenden Sie sie erneut an.</translation>
    </message>
    <message>
        <source>These properties have changed since you opened them:
%1
%2</source>
        <translation>Diese Eigenschaften wurden seit dem Öffnen geändert:
%1
%2</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>The changes were saved.</source>
        <translation>Die Änderungen wurden gespeichert.</translation>
    </message>
    <message>
        <source>Revert</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Redeploy %1 to activate the saved changes.</source>
        <translation>Rollen Sie %1 neu aus, um die gespeicherten Änderungen zu aktivieren.</translation>
    </message>
    <message>
        <source>Redeploy…</source>
        <translation>Neu ausrollen…</translation>
    </message>
    <message>
        <source>Redeploy</source>
        <translation>Neu ausrollen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::QuorumRing</name>
    <message>
        <source>Quorum</source>
        <translation>Quorum</translation>
    </message>
    <message>
        <source>, leader</source>
        <translation>, Leader</translation>
    </message>
    <message>
        <source>, not a voter</source>
        <translation>, nicht stimmberechtigt</translation>
    </message>
    <message>
        <source>%1%2: %3.</source>
        <translation>%1%2: %3.</translation>
    </message>
    <message>
        <source>%1 and %2 cannot reach each other.</source>
        <translation>%1 und %2 erreichen einander nicht.</translation>
    </message>
    <message>
        <source>Quorum: %1, %2</source>
        <translation>Quorum: %1, %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ReplicationPage</name>
    <message>
        <source>%1: not tested</source>
        <translation>%1: nicht getestet</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Transport</source>
        <translation>Transport</translation>
    </message>
    <message>
        <source>Lock timeout</source>
        <translation>Zeitlimit für Sperren</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>Tests</source>
        <translation>Tests</translation>
    </message>
    <message>
        <source>Disable replication…</source>
        <translation>Replikation deaktivieren…</translation>
    </message>
    <message>
        <source>Make primary…</source>
        <translation>Zum Primärserver machen…</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>None found.</source>
        <translation>Keine gefunden.</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>No servers to show.</source>
        <translation>Keine Server anzuzeigen.</translation>
    </message>
    <message>
        <source>Servers appear here if they use replication.</source>
        <translation>Server erscheinen hier, wenn sie Replikation verwenden.</translation>
    </message>
    <message>
        <source>Disable replication</source>
        <translation>Replikation deaktivieren</translation>
    </message>
    <message>
        <source>Select a server first</source>
        <translation>Wählen Sie zuerst einen Server aus</translation>
    </message>
    <message>
        <source>Make %1 the primary</source>
        <translation>%1 zum Primärserver machen</translation>
    </message>
    <message>
        <source>Shared passphrase for all servers (at least 8 characters)</source>
        <translation>Gemeinsame Passphrase für alle Server (mindestens 8 Zeichen)</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Weiter</translation>
    </message>
    <message>
        <source>Make primary</source>
        <translation>Zum Primärserver machen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::RequestDialog</name>
    <message>
        <source>Create certificate signing request</source>
        <translation>Zertifikatsanforderung erstellen</translation>
    </message>
    <message>
        <source>The private key is created and stored on this computer. Send only the signing request (CSR) to your CA. When you load the issued certificate, Quorate looks up the matching key.</source>
        <translation>Der private Schlüssel wird auf diesem Computer erstellt und gespeichert. Senden Sie nur die Zertifikatsanforderung (CSR) an Ihre CA. Wenn Sie das ausgestellte Zertifikat laden, sucht Quorate den passenden Schlüssel.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Create request…</source>
        <translation>Anforderung erstellen…</translation>
    </message>
    <message>
        <source>Names, one per line</source>
        <translation>Namen, einer pro Zeile</translation>
    </message>
    <message>
        <source>Organisation</source>
        <translation>Organisation</translation>
    </message>
    <message>
        <source>Key type</source>
        <translation>Schlüsseltyp</translation>
    </message>
    <message>
        <source>EC P-256</source>
        <translation>EC P-256</translation>
    </message>
    <message>
        <source>EC P-384</source>
        <translation>EC P-384</translation>
    </message>
    <message>
        <source>RSA 2048 (for older clients)</source>
        <translation>RSA 2048 (für ältere Clients)</translation>
    </message>
    <message>
        <source>RSA 3072</source>
        <translation>RSA 3072</translation>
    </message>
    <message>
        <source>RSA 4096</source>
        <translation>RSA 4096</translation>
    </message>
    <message>
        <source>Store the key in the keychain</source>
        <translation>Schlüssel im Schlüsselbund speichern</translation>
    </message>
    <message>
        <source>Save the key next to the request, encrypted with a passphrase</source>
        <translation>Schlüssel mit einer Passphrase verschlüsselt neben der Anforderung speichern</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>Confirm passphrase</source>
        <translation>Passphrase bestätigen</translation>
    </message>
    <message>
        <source>Enter at least one name</source>
        <translation>Geben Sie mindestens einen Namen an</translation>
    </message>
    <message>
        <source>Enter the same passphrase twice</source>
        <translation>Geben Sie zweimal dieselbe Passphrase ein</translation>
    </message>
    <message>
        <source>Save signing request</source>
        <translation>Zertifikatsanforderung speichern</translation>
    </message>
    <message>
        <source>Signing requests (*.csr)</source>
        <translation>Zertifikatsanforderungen (*.csr)</translation>
    </message>
    <message>
        <source>Creating the key…</source>
        <translation>Schlüssel wird erstellt…</translation>
    </message>
</context>
<context>
    <name>quorate::ui::RequestList</name>
    <message>
        <source>Pending signing requests</source>
        <translation>Offene Zertifikatsanforderungen</translation>
    </message>
    <message>
        <source>%1, created %2</source>
        <translation>%1, erstellt am %2</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Löschen…</translation>
    </message>
    <message>
        <source>Delete the signing request for %1</source>
        <translation>Zertifikatsanforderung für %1 löschen</translation>
    </message>
    <message>
        <source>Delete request</source>
        <translation>Anforderung löschen</translation>
    </message>
    <message>
        <source>Its private key will be deleted. A certificate issued for this request cannot be used without the key.</source>
        <translation>Der private Schlüssel wird gelöscht. Ein für diese Anforderung ausgestelltes Zertifikat ist ohne ihn nicht verwendbar.</translation>
    </message>
    <message>
        <source>Its private key will remain in %1.</source>
        <translation>Der private Schlüssel bleibt in %1 erhalten.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::RunPage</name>
    <message>
        <source>Completed at %1</source>
        <translation>Erledigt um %1</translation>
    </message>
    <message>
        <source>Planned for step %1</source>
        <translation>Geplant für Schritt %1</translation>
    </message>
    <message>
        <source>Pending since %1</source>
        <translation>Offen seit %1</translation>
    </message>
    <message>
        <source>Complete the pending cleanup tasks manually, then mark them as completed.</source>
        <translation>Erledigen Sie die offenen Aufräumaufgaben manuell und markieren Sie sie dann als erledigt.</translation>
    </message>
    <message>
        <source>Make sure that %1 returns to service.</source>
        <translation>Stellen Sie sicher, dass %1 wieder in Betrieb geht.</translation>
    </message>
    <message>
        <source>No cleanup is needed. Save the report for your records.</source>
        <translation>Es muss nichts aufgeräumt werden. Speichern Sie den Bericht für Ihre Unterlagen.</translation>
    </message>
    <message>
        <source>Step %1 of %2: %3</source>
        <translation>Schritt %1 von %2: %3</translation>
    </message>
    <message>
        <source>Save report…</source>
        <translation>Bericht speichern…</translation>
    </message>
    <message>
        <source>All runs</source>
        <translation>Alle Läufe</translation>
    </message>
    <message>
        <source>Cleanup tasks</source>
        <translation>Aufräumaufgaben</translation>
    </message>
    <message>
        <source>Mark cleanup as completed…</source>
        <translation>Aufgaben als erledigt markieren…</translation>
    </message>
    <message>
        <source>Confirm that you have completed the pending cleanup tasks manually</source>
        <translation>Bestätigen Sie, dass Sie die offenen Aufräumaufgaben manuell erledigt haben</translation>
    </message>
    <message>
        <source>Next steps</source>
        <translation>Nächste Schritte</translation>
    </message>
    <message>
        <source>Started %1 by %2</source>
        <translation>Gestartet %1 von %2</translation>
    </message>
    <message>
        <source>Ended %1</source>
        <translation>Beendet %1</translation>
    </message>
    <message>
        <source>Estimated end %1</source>
        <translation>Voraussichtliches Ende %1</translation>
    </message>
    <message>
        <source>Maintenance window until %1</source>
        <translation>Wartungsfenster bis %1</translation>
    </message>
    <message>
        <source>Run %1</source>
        <translation>Lauf %1</translation>
    </message>
    <message>
        <source>End and plan again…</source>
        <translation>Beenden und neu planen…</translation>
    </message>
    <message>
        <source>Plan again…</source>
        <translation>Neu planen…</translation>
    </message>
    <message>
        <source>End this run and plan again?</source>
        <translation>Diesen Lauf beenden und neu planen?</translation>
    </message>
    <message>
        <source>End and plan again</source>
        <translation>Beenden und neu planen</translation>
    </message>
    <message>
        <source>Keep run</source>
        <translation>Lauf beibehalten</translation>
    </message>
    <message>
        <source>A new plan then opens with the same options. Nothing is installed until you start it.</source>
        <translation>Danach wird ein neuer Plan mit denselben Optionen geöffnet. Installiert wird erst, wenn Sie ihn starten.</translation>
    </message>
    <message>
        <source>The run starts when the maintenance window opens at %1. Keep Quorate running until then.</source>
        <translation>Der Lauf startet mit dem Beginn des Wartungsfensters (%1). Lassen Sie Quorate bis dahin geöffnet.</translation>
    </message>
    <message>
        <source>Planned outage</source>
        <translation>Geplante Ausfallzeit</translation>
    </message>
    <message>
        <source>Working on %1</source>
        <translation>%1 wird bearbeitet</translation>
    </message>
    <message>
        <source>Current step</source>
        <translation>Aktueller Schritt</translation>
    </message>
    <message>
        <source>Save and continue</source>
        <translation>Speichern und fortfahren</translation>
    </message>
    <message>
        <source>Mark cleanup as completed?</source>
        <translation>Aufräumaufgaben als erledigt markieren?</translation>
    </message>
    <message>
        <source>Mark as completed</source>
        <translation>Als erledigt markieren</translation>
    </message>
    <message>
        <source>Confirm that you have completed these cleanup tasks manually: %1. No changes are made to the cluster. Your name is recorded.</source>
        <translation>Bestätigen Sie, dass Sie diese Aufräumaufgaben manuell erledigt haben: %1. Am Cluster wird nichts geändert. Ihr Name wird protokolliert.</translation>
    </message>
    <message>
        <source>Report saved</source>
        <translation>Bericht gespeichert</translation>
    </message>
    <message>
        <source>Open report</source>
        <translation>Bericht öffnen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Select a folder for the report</source>
        <translation>Ordner für den Bericht auswählen</translation>
    </message>
    <message>
        <source>No cleanup is needed. If any work remains, plan again.</source>
        <translation>Es ist nichts aufzuräumen. Falls noch Arbeit aussteht, planen Sie neu.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::RunProgress</name>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Phases</source>
        <translation>Phasen</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitverlauf</translation>
    </message>
    <message>
        <source>Show all steps</source>
        <translation>Alle Schritte anzeigen</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ScopeLabel</name>
    <message>
        <source>All clusters</source>
        <translation>Alle Cluster</translation>
    </message>
</context>
<context>
    <name>quorate::ui::ServicesPage</name>
    <message>
        <source>Warnings only</source>
        <translation>Nur Warnungen</translation>
    </message>
    <message>
        <source>Redeploy…</source>
        <translation>Neu ausrollen…</translation>
    </message>
    <message>
        <source>Logs…</source>
        <translation>Protokolle…</translation>
    </message>
    <message>
        <source>Properties…</source>
        <translation>Eigenschaften…</translation>
    </message>
    <message>
        <source>Web server…</source>
        <translation>Webserver…</translation>
    </message>
    <message>
        <source>Put the cluster behind a web server such as IIS</source>
        <translation>Den Cluster hinter einem Webserver wie IIS betreiben</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Workloads</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>Dienste</translation>
    </message>
    <message>
        <source>Filter workloads and events</source>
        <translation>Workloads und Ereignisse filtern</translation>
    </message>
    <message>
        <source>Filter services and events</source>
        <translation>Dienste und Ereignisse filtern</translation>
    </message>
    <message>
        <source>No workloads to show.</source>
        <translation>Keine Workloads anzuzeigen.</translation>
    </message>
    <message>
        <source>No services to show.</source>
        <translation>Keine Dienste anzuzeigen.</translation>
    </message>
    <message>
        <source>Deployments, stateful sets and daemon sets appear here.</source>
        <translation>Hier erscheinen Deployments, StatefulSets und DaemonSets.</translation>
    </message>
    <message>
        <source>The services on the nodes appear here.</source>
        <translation>Hier erscheinen die Dienste der Knoten.</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>No events to show.</source>
        <translation>Keine Ereignisse anzuzeigen.</translation>
    </message>
    <message>
        <source>Recent activity on the cluster appears here.</source>
        <translation>Hier erscheinen die letzten Aktivitäten des Clusters.</translation>
    </message>
    <message>
        <source>Operator action</source>
        <translation>Benutzeraktion</translation>
    </message>
    <message>
        <source>Select a workload first</source>
        <translation>Wählen Sie zuerst einen Workload aus</translation>
    </message>
    <message>
        <source>Select a service first</source>
        <translation>Wählen Sie zuerst einen Dienst aus</translation>
    </message>
    <message>
        <source>This cluster is read-only. Turn off Read-only in the Cluster menu</source>
        <translation>Dieser Cluster ist schreibgeschützt. Heben Sie den Schreibschutz im Menü „Cluster“ auf</translation>
    </message>
    <message>
        <source>Redeploy</source>
        <translation>Neu ausrollen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::SessionModel</name>
    <message>
        <source>In use</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>%1 (%2 licences)</source>
        <translation>%1 (%2 Lizenzen)</translation>
    </message>
    <message>
        <source>Start time</source>
        <translation>Startzeit</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Rechner</translation>
    </message>
    <message>
        <source>Product</source>
        <translation>Produkt</translation>
    </message>
    <message>
        <source>Pool</source>
        <translation>Pool</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
</context>
<context>
    <name>quorate::ui::SessionTable</name>
    <message>
        <source>Filter by user, machine or product</source>
        <translation>Nach Benutzer, Rechner oder Produkt filtern</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::StagingPage</name>
    <message>
        <source>Package on the nodes</source>
        <translation>Paket auf den Knoten</translation>
    </message>
    <message>
        <source>Stop staging</source>
        <translation>Bereitstellung stoppen</translation>
    </message>
    <message>
        <source>Stage package</source>
        <translation>Paket bereitstellen</translation>
    </message>
    <message>
        <source>Resume staging</source>
        <translation>Bereitstellung fortsetzen</translation>
    </message>
    <message>
        <source>The package is staged and verified on every node.</source>
        <translation>Das Paket ist auf allen Knoten bereitgestellt und verifiziert.</translation>
    </message>
    <message>
        <source>Copying the package to every node. Nothing is installed yet.</source>
        <translation>Das Paket wird auf alle Knoten kopiert. Es wird noch nichts installiert.</translation>
    </message>
    <message>
        <source>Staging copies the package to every node without installing it. You can stop at any time and resume later.</source>
        <translation>Bei der Bereitstellung wird das Paket auf alle Knoten kopiert, aber nicht installiert. Sie können jederzeit stoppen und später fortsetzen.</translation>
    </message>
    <message>
        <source>Staged and verified</source>
        <translation>Bereitgestellt und verifiziert</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>Not staged</source>
        <translation>Nicht bereitgestellt</translation>
    </message>
    <message>
        <source>Verifying</source>
        <translation>Wird verifiziert</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::StartPage</name>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Lauf</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Started by</source>
        <translation>Gestartet von</translation>
    </message>
    <message>
        <source>Versions and packages</source>
        <translation>Versionen und Pakete</translation>
    </message>
    <message>
        <source>Upgrade…</source>
        <translation>Upgrade…</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>Run %1 cannot be read. You must abandon it before you can start another run</source>
        <translation>Lauf %1 kann nicht gelesen werden. Sie müssen ihn aufgeben, bevor Sie einen anderen Lauf starten können</translation>
    </message>
    <message>
        <source>Abandon run…</source>
        <translation>Lauf aufgeben…</translation>
    </message>
    <message>
        <source>Abandon the unreadable run first.</source>
        <translation>Geben Sie zuerst den nicht lesbaren Lauf auf.</translation>
    </message>
    <message>
        <source>Abandon run %1?</source>
        <translation>Lauf %1 aufgeben?</translation>
    </message>
    <message>
        <source>Abandon run</source>
        <translation>Lauf aufgeben</translation>
    </message>
    <message>
        <source>The run cannot be resumed afterwards, and its changes remain on the nodes. Inspect each node before you start anything else.</source>
        <translation>Der Lauf kann danach nicht mehr fortgesetzt werden, und seine Änderungen bleiben auf den Knoten bestehen. Untersuchen Sie jeden Knoten, bevor Sie etwas anderes starten.</translation>
    </message>
    <message>
        <source>Runs on %1</source>
        <translation>Läufe auf %1</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>Maintain nodes…</source>
        <translation>Knoten warten…</translation>
    </message>
    <message>
        <source>No runs yet.</source>
        <translation>Noch keine Läufe.</translation>
    </message>
    <message>
        <source>Click Upgrade… to plan one.</source>
        <translation>Klicken Sie auf „Upgrade…“, um einen Lauf zu planen.</translation>
    </message>
    <message>
        <source>Click Maintain nodes… to plan one.</source>
        <translation>Klicken Sie auf „Knoten warten…“, um einen Lauf zu planen.</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>%1 is staged</source>
        <translation>%1 ist bereitgestellt</translation>
    </message>
    <message>
        <source>%1 is staged but not verified</source>
        <translation>%1 ist bereitgestellt, aber nicht verifiziert</translation>
    </message>
    <message>
        <source>Damaged</source>
        <translation>Beschädigt</translation>
    </message>
</context>
<context>
    <name>quorate::ui::StatusStrip</name>
    <message>
        <source>Connecting…</source>
        <translation>Verbindung wird hergestellt…</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>%1, step %2 of %3</source>
        <translation>%1, Schritt %2 von %3</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>schreibgeschützt</translation>
    </message>
    <message>
        <source>read-write</source>
        <translation>Lesen und Schreiben</translation>
    </message>
</context>
<context>
    <name>quorate::ui::StepChart</name>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>%1 until %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Voters ready over time</source>
        <translation>Bereite Stimmen im Zeitverlauf</translation>
    </message>
    <message>
        <source>Nodes ready over time</source>
        <translation>Bereite Knoten im Zeitverlauf</translation>
    </message>
    <message>
        <source>Ready voters out of %1, with %2 needed for quorum.</source>
        <translation>Bereite Stimmen von %1; das Quorum erfordert %2.</translation>
    </message>
    <message>
        <source>Ready nodes out of %1, with %2 needed.</source>
        <translation>Bereite Knoten von %1; nötig sind %2.</translation>
    </message>
    <message>
        <source>Observed: %1.</source>
        <translation>Beobachtet: %1.</translation>
    </message>
    <message>
        <source>Forecast: %1.</source>
        <translation>Prognose: %1.</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
</context>
<context>
    <name>quorate::ui::StepOutput</name>
    <message>
        <source>Command and output</source>
        <translation>Befehl und Ausgabe</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Ausgabe</translation>
    </message>
    <message>
        <source>No output</source>
        <translation>Keine Ausgabe</translation>
    </message>
    <message>
        <source>Step %1 on %2</source>
        <translation>Schritt %1 auf %2</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>Schritt %1</translation>
    </message>
</context>
<context>
    <name>quorate::ui::TableView</name>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copy as CSV</source>
        <translation>Als CSV kopieren</translation>
    </message>
    <message>
        <source>Fit column widths</source>
        <translation>Spaltenbreiten anpassen</translation>
    </message>
</context>
<context>
    <name>quorate::ui::TrustPage</name>
    <message>
        <source>Until %1</source>
        <translation>Bis %1</translation>
    </message>
    <message>
        <source>Not trusted</source>
        <translation>Nicht vertrauenswürdig</translation>
    </message>
    <message>
        <source>Name mismatch</source>
        <translation>Name passt nicht</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Trusts %1</source>
        <translation>Vertraut %1</translation>
    </message>
    <message>
        <source>Trusted through %1</source>
        <translation>Vertrauen über %1</translation>
    </message>
    <message>
        <source>%1, issued by %2, expires %3
SHA-256 %4</source>
        <translation>%1, ausgestellt von %2, gültig bis %3
SHA-256 %4</translation>
    </message>
    <message>
        <source>Trust between servers</source>
        <translation>Vertrauen zwischen Servern</translation>
    </message>
    <message>
        <source>Next steps</source>
        <translation>Nächste Schritte</translation>
    </message>
    <message>
        <source>No action needed.</source>
        <translation>Kein Handlungsbedarf.</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Edit servers…</source>
        <translation>Server bearbeiten…</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Save certificates…</source>
        <translation>Zertifikate speichern…</translation>
    </message>
    <message>
        <source>No servers have been added.</source>
        <translation>Es wurden keine Server hinzugefügt.</translation>
    </message>
    <message>
        <source>Servers that replicate over HTTPS must trust each other&apos;s certificates.</source>
        <translation>Server, die über HTTPS replizieren, müssen gegenseitig ihren Zertifikaten vertrauen.</translation>
    </message>
    <message>
        <source>Checking all servers…</source>
        <translation>Alle Server werden geprüft…</translation>
    </message>
    <message>
        <source>%1 does not report which certificates it trusts. Choose the files from its certificates folder, or an export of its trust list</source>
        <translation>%1 meldet nicht, welchen Zertifikaten er vertraut. Wählen Sie die Dateien aus seinem Zertifikatsordner oder einen Export seiner Vertrauensliste aus</translation>
    </message>
    <message>
        <source>Choose files…</source>
        <translation>Dateien auswählen…</translation>
    </message>
    <message>
        <source>All servers trust each other.</source>
        <translation>Alle Server vertrauen einander.</translation>
    </message>
    <message>
        <source>Servers that must trust each other</source>
        <translation>Server, die einander vertrauen müssen</translation>
    </message>
    <message>
        <source>HOST or HOST:PORT, separated by spaces</source>
        <translation>HOST oder HOST:PORT, durch Leerzeichen getrennt</translation>
    </message>
    <message>
        <source>Check servers</source>
        <translation>Server prüfen</translation>
    </message>
    <message>
        <source>Certificates that %1 trusts</source>
        <translation>Zertifikate, denen %1 vertraut</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Save the certificates of all servers</source>
        <translation>Zertifikate aller Server speichern</translation>
    </message>
    <message>
        <source>Overwrite existing files</source>
        <translation>Vorhandene Dateien überschreiben</translation>
    </message>
    <message>
        <source>Overwrite files</source>
        <translation>Dateien überschreiben</translation>
    </message>
</context>
<context>
    <name>quorate::ui::UpgradeController</name>
    <message>
        <source>Select a method to continue.</source>
        <translation>Wählen Sie ein Verfahren aus, um fortzufahren.</translation>
    </message>
    <message>
        <source>Enter the version to install.</source>
        <translation>Geben Sie die zu installierende Version ein.</translation>
    </message>
    <message>
        <source>The maintenance window must end in the future, and after it starts.</source>
        <translation>Das Ende des Wartungsfensters muss in der Zukunft und nach seinem Beginn liegen.</translation>
    </message>
    <message>
        <source>Please wait…</source>
        <translation>Bitte warten…</translation>
    </message>
    <message>
        <source>Select a package to continue.</source>
        <translation>Wählen Sie ein Paket aus, um fortzufahren.</translation>
    </message>
    <message>
        <source>Run the checks to continue.</source>
        <translation>Führen Sie die Prüfungen aus, um fortzufahren.</translation>
    </message>
    <message>
        <source>Fix the failed checks to continue.</source>
        <translation>Beheben Sie die Probleme aus den Prüfungen, um fortzufahren.</translation>
    </message>
    <message>
        <source>No plan has been created.</source>
        <translation>Es wurde noch kein Plan erstellt.</translation>
    </message>
    <message>
        <source>The simulation is still running.</source>
        <translation>Die Simulation läuft noch.</translation>
    </message>
    <message>
        <source>The simulation found a case in which quorum is lost. Do not use this plan.</source>
        <translation>Die Simulation hat einen Fall gefunden, in dem das Quorum verloren geht. Verwenden Sie diesen Plan nicht.</translation>
    </message>
    <message>
        <source>The simulation found a case that violates an availability rule. Do not use this plan.</source>
        <translation>Die Simulation hat einen Fall gefunden, der gegen eine Verfügbarkeitsregel verstößt. Verwenden Sie diesen Plan nicht.</translation>
    </message>
    <message>
        <source>Accept each warning to continue.</source>
        <translation>Akzeptieren Sie alle Warnungen, um fortzufahren.</translation>
    </message>
    <message>
        <source>Type %1 to confirm that users will be disconnected.</source>
        <translation>Geben Sie %1 ein, um zu bestätigen, dass Benutzer getrennt werden.</translation>
    </message>
    <message>
        <source>Stage the package on every node to continue.</source>
        <translation>Stellen Sie das Paket auf allen Knoten bereit, um fortzufahren.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::UpgradePane</name>
    <message>
        <source>This cluster does not use packages</source>
        <translation>Dieser Cluster verwendet keine Pakete</translation>
    </message>
    <message>
        <source>Its nodes are maintained without a package. Select a method instead.</source>
        <translation>Seine Knoten werden ohne Paket gewartet. Wählen Sie stattdessen ein Verfahren aus.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::UpgradeWizard</name>
    <message>
        <source>Package</source>
        <translation>Paket</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Verfahren</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>Prüfungen</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Plan</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>Bereitstellung</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Closes the wizard and discards your choices</source>
        <translation>Schließt den Assistenten und verwirft Ihre Auswahl</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>Zurück</translation>
    </message>
    <message>
        <source>Show me</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <extracomment>The name of the wizard&apos;s next page.</extracomment>
        <translation>Weiter: %1</translation>
    </message>
    <message>
        <source>Start run</source>
        <translation>Lauf starten</translation>
    </message>
    <message>
        <source>Stop staging the package?</source>
        <translation>Bereitstellung des Pakets stoppen?</translation>
    </message>
    <message>
        <source>Stop and discard</source>
        <translation>Stoppen und verwerfen</translation>
    </message>
    <message>
        <source>Continue staging</source>
        <translation>Weiter bereitstellen</translation>
    </message>
    <message>
        <source>Data that has already been transferred stays on the nodes, so you can resume staging later.</source>
        <translation>Bereits übertragene Daten bleiben auf den Knoten, sodass Sie die Bereitstellung später fortsetzen können.</translation>
    </message>
    <message>
        <source>Reconnect…</source>
        <translation>Neu verbinden…</translation>
    </message>
</context>
<context>
    <name>quorate::ui::UsageBar</name>
    <message>
        <source>Remove the password from the address and put it in ~/.pgpass.</source>
        <translation>Entfernen Sie das Passwort aus der Adresse und hinterlegen Sie es in ~/.pgpass.</translation>
    </message>
    <message>
        <source>Use the format postgresql://user@host/database.</source>
        <translation>Verwenden Sie das Format postgresql://user@host/database.</translation>
    </message>
    <message>
        <source>Enter a whole number of 1 or more.</source>
        <translation>Geben Sie eine ganze Zahl ab 1 ein.</translation>
    </message>
    <message>
        <source>Reports</source>
        <translation>Berichte</translation>
    </message>
    <message>
        <source>Privacy</source>
        <translation>Datenschutz</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>CSV</source>
        <translation>CSV</translation>
    </message>
    <message>
        <source>PDF</source>
        <translation>PDF</translation>
    </message>
    <message>
        <source>Periods count back from the end of the data. Time zone: %1</source>
        <translation>Zeiträume werden vom Ende der Daten an zurückgerechnet. Zeitzone: %1</translation>
    </message>
    <message>
        <source>All pools</source>
        <translation>Alle Pools</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Month</source>
        <translation>Monat</translation>
    </message>
    <message>
        <source>Custom range…</source>
        <translation>Eigener Zeitraum…</translation>
    </message>
    <message>
        <source>Custom range</source>
        <translation>Eigener Zeitraum</translation>
    </message>
    <message>
        <source>First day</source>
        <translation>Erster Tag</translation>
    </message>
    <message>
        <source>Last day</source>
        <translation>Letzter Tag</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>Enter dates in the format 2026-03-31.</source>
        <translation>Geben Sie das Datum im Format 2026-03-31 ein.</translation>
    </message>
    <message>
        <source>The last day is before the first day.</source>
        <translation>Der letzte Tag liegt vor dem ersten.</translation>
    </message>
    <message>
        <source>Clear filters</source>
        <translation>Filter zurücksetzen</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Other…</source>
        <translation>Anderer Wert…</translation>
    </message>
    <message>
        <source>Filter by %1</source>
        <translation>Nach %1 filtern</translation>
    </message>
    <message>
        <source>Exact name</source>
        <translation>Genauer Name</translation>
    </message>
    <message>
        <source>Save as report…</source>
        <translation>Als Bericht speichern…</translation>
    </message>
    <message>
        <source>Simulate licence count…</source>
        <translation>Lizenzanzahl simulieren…</translation>
    </message>
    <message>
        <source>Shared database…</source>
        <translation>Gemeinsame Datenbank…</translation>
    </message>
    <message>
        <source>Delete saved report</source>
        <translation>Gespeicherten Bericht löschen</translation>
    </message>
    <message>
        <source>Show pseudonyms instead of names</source>
        <translation>Pseudonyme statt Namen anzeigen</translation>
    </message>
    <message>
        <source>Keep detailed records for</source>
        <translation>Detaildaten aufbewahren</translation>
    </message>
    <message>
        <source>An unlimited time</source>
        <translation>Unbegrenzt</translation>
    </message>
    <message>
        <source>Delete older records</source>
        <translation>Ältere Daten löschen</translation>
    </message>
    <message>
        <source>From now on, only hourly totals are kept for older data: the peak, hours of use and denials for each pool and product.</source>
        <translation>Ab jetzt werden von älteren Daten nur Stundensummen aufbewahrt: Spitzenwert, Nutzungsstunden und Ablehnungen je Pool und Produkt.</translation>
    </message>
    <message>
        <source>Older sessions and denials, including their user names, will be deleted. This cannot be undone.</source>
        <translation>Ältere Sitzungen und Ablehnungen werden samt Benutzernamen gelöscht. Dies kann nicht rückgängig gemacht werden.</translation>
    </message>
    <message>
        <source>Save as report</source>
        <translation>Als Bericht speichern</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Simulate licence count</source>
        <translation>Lizenzanzahl simulieren</translation>
    </message>
    <message>
        <source>Number of licences (%1)</source>
        <translation>Lizenzanzahl (%1)</translation>
    </message>
    <message>
        <source>Simulate</source>
        <translation>Simulieren</translation>
    </message>
    <message>
        <source>Peaks</source>
        <translation>Spitzenwerte</translation>
    </message>
    <message>
        <source>Denials</source>
        <translation>Ablehnungen</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Nutzung</translation>
    </message>
    <message>
        <source>Host connections</source>
        <translation>Hostverbindungen</translation>
    </message>
    <message>
        <source>Save as CSV</source>
        <translation>Als CSV speichern</translation>
    </message>
    <message>
        <source>Save as PDF</source>
        <translation>Als PDF speichern</translation>
    </message>
    <message>
        <source>usage</source>
        <translation>nutzung</translation>
    </message>
    <message>
        <source>Shared database</source>
        <translation>Gemeinsame Datenbank</translation>
    </message>
    <message>
        <source>Database address (leave empty to use this computer). Existing data is not moved.</source>
        <translation>Datenbankadresse (leer lassen, um diesen Computer zu verwenden). Vorhandene Daten werden nicht verschoben.</translation>
    </message>
    <message>
        <source>Use database</source>
        <translation>Datenbank verwenden</translation>
    </message>
</context>
<context>
    <name>quorate::ui::UsageTabs</name>
    <message>
        <source>Edit licences…</source>
        <translation>Lizenzen bearbeiten…</translation>
    </message>
    <message>
        <source>Denials</source>
        <translation>Ablehnungen</translation>
    </message>
    <message>
        <source>In use now</source>
        <translation>Aktuell belegt</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Nutzung</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Pools</source>
        <translation>Pools</translation>
    </message>
    <message>
        <source>Peaks</source>
        <translation>Spitzenwerte</translation>
    </message>
    <message>
        <source>No denials were recorded.</source>
        <translation>Es wurden keine Ablehnungen erfasst.</translation>
    </message>
    <message>
        <source>Denials come from clusters, licence logs and tables with a reason column.</source>
        <translation>Ablehnungen stammen aus Clustern, Lizenzprotokollen und Tabellen mit einer Spalte für den Grund.</translation>
    </message>
    <message>
        <source>No licences are in use.</source>
        <translation>Es sind keine Lizenzen belegt.</translation>
    </message>
    <message>
        <source>Host connections</source>
        <translation>Hostverbindungen</translation>
    </message>
    <message>
        <source>No hosts were recorded.</source>
        <translation>Es wurden keine Hosts erfasst.</translation>
    </message>
    <message>
        <source>Hosts come from clusters and from tables with a host column.</source>
        <translation>Hosts stammen aus Clustern und aus Tabellen mit einer Host-Spalte.</translation>
    </message>
    <message>
        <source>Only the latest %1 entries are shown. Export to CSV to get all of them.</source>
        <translation>Nur die neuesten %1 Einträge werden angezeigt. Der CSV-Export enthält alle.</translation>
    </message>
    <message>
        <source>Only the first %1 of %2 rows are shown. Export to CSV to get all of them.</source>
        <translation>Nur die ersten %1 von %2 Zeilen werden angezeigt. Der CSV-Export enthält alle.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::VendorFilesPage</name>
    <message>
        <source>Verify package</source>
        <translation>Paket verifizieren</translation>
    </message>
    <message>
        <source>Verifying the package</source>
        <translation>Paket wird verifiziert</translation>
    </message>
    <message>
        <source>Package</source>
        <translation>Paket</translation>
    </message>
    <message>
        <source>Enter the vendor&apos;s files, one per line, or drop them here.</source>
        <translation>Geben Sie die Dateien des Herstellers ein (eine pro Zeile) oder ziehen Sie sie hierher.</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Select files…</source>
        <translation>Dateien auswählen…</translation>
    </message>
    <message>
        <source>The vendor&apos;s published checksum for each file. Not needed for signed files.</source>
        <translation>Die vom Hersteller veröffentlichte Prüfsumme jeder Datei. Für signierte Dateien nicht erforderlich.</translation>
    </message>
    <message>
        <source>SHA-256</source>
        <translation>SHA-256</translation>
    </message>
    <message>
        <source>Optional: the vendor&apos;s PGP keys or certificate, to verify a signature</source>
        <translation>Optional: PGP-Schlüssel oder Zertifikat des Herstellers zum Verifizieren einer Signatur</translation>
    </message>
    <message>
        <source>Keyring</source>
        <translation>Schlüsseldatei</translation>
    </message>
    <message>
        <source>Select keyring…</source>
        <translation>Schlüsseldatei auswählen…</translation>
    </message>
    <message>
        <source>Optional: needed only if the first file&apos;s name does not contain the version</source>
        <translation>Optional: nur nötig, wenn der Name der ersten Datei die Version nicht enthält</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Select the vendor&apos;s files</source>
        <translation>Dateien des Herstellers auswählen</translation>
    </message>
    <message>
        <source>Select a keyring</source>
        <translation>Schlüsseldatei auswählen</translation>
    </message>
    <message>
        <source>Target version</source>
        <translation>Zielversion</translation>
    </message>
    <message>
        <source>Verification</source>
        <translation>Verifizierung</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
</context>
<context>
    <name>quorate::ui::WebServerDialog</name>
    <message>
        <source>Front-end web server</source>
        <translation>Vorgeschalteter Webserver</translation>
    </message>
    <message>
        <source>If users connect through a web server such as IIS, the services need its address. The web server and the cluster must serve the same certificate.</source>
        <translation>Verbinden sich Benutzer über einen Webserver wie IIS, benötigen die Dienste dessen Adresse. Webserver und Cluster müssen dasselbe Zertifikat ausliefern.</translation>
    </message>
    <message>
        <source>Web server address</source>
        <translation>Adresse des Webservers</translation>
    </message>
    <message>
        <source>https://web.example.com, or empty for direct access</source>
        <translation>https://web.example.com oder leer für direkten Zugriff</translation>
    </message>
    <message>
        <source>Check address</source>
        <translation>Adresse prüfen</translation>
    </message>
    <message>
        <source>Apply…</source>
        <translation>Anwenden…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Changes to apply:
%1</source>
        <translation>Anzuwendende Änderungen:
%1</translation>
    </message>
    <message>
        <source>The services already have these settings.</source>
        <translation>Die Dienste haben diese Einstellungen bereits.</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>The settings have been applied.</source>
        <translation>Die Einstellungen wurden angewendet.</translation>
    </message>
</context>
<context>
    <name>quorate::ui::WeekMap</name>
    <message>
        <source>Usage by day and hour</source>
        <translation>Nutzung nach Wochentag und Uhrzeit</translation>
    </message>
    <message>
        <source>No licences were in use.</source>
        <translation>Es waren keine Lizenzen belegt.</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Busiest: %1, %2:00 to %3:00.</source>
        <translation>Hauptnutzungszeit: %1, %2:00 bis %3:00 Uhr.</translation>
    </message>
    <message>
        <source>%1 %2:00: no data</source>
        <translation>%1 %2:00 Uhr: keine Daten</translation>
    </message>
    <message>
        <source>%1 %2:00: average peak of %3</source>
        <translation>%1 %2:00 Uhr: mittlerer Spitzenwert %3</translation>
    </message>
</context>
<context>
    <name>quorate::ui::WelcomePage</name>
    <message>
        <source>Welcome to Quorate</source>
        <translation>Willkommen bei Quorate</translation>
    </message>
    <message>
        <source>Quorate shows how many node failures your clusters can tolerate, and upgrades them one node at a time without losing quorum. No clusters are connected yet.</source>
        <translation>Quorate zeigt, wie viele Knotenausfälle Ihre Cluster tolerieren, und führt Upgrades Knoten für Knoten durch, ohne das Quorum zu verlieren. Es ist noch kein Cluster verbunden.</translation>
    </message>
    <message>
        <source>Connect a cluster…</source>
        <translation>Cluster verbinden…</translation>
    </message>
    <message>
        <source>Use SSH hosts, the address of a node, or a cluster file.</source>
        <translation>Über SSH-Hosts, die Adresse eines Knotens oder eine Clusterdatei.</translation>
    </message>
    <message>
        <source>Open file…</source>
        <translation>Datei öffnen…</translation>
    </message>
    <message>
        <source>Open a cluster file or a kubeconfig, or drop one on this window.</source>
        <translation>Öffnen Sie eine Clusterdatei oder Kubeconfig oder ziehen Sie sie auf dieses Fenster.</translation>
    </message>
    <message>
        <source>Start a practice cluster</source>
        <translation>Übungscluster starten</translation>
    </message>
    <message>
        <source>Try Quorate safely on three simulated nodes on this computer.</source>
        <translation>Probieren Sie Quorate gefahrlos mit drei simulierten Knoten auf diesem Computer aus.</translation>
    </message>
    <message>
        <source>Open the guide</source>
        <translation>Handbuch öffnen</translation>
    </message>
    <message>
        <source>Press F1 for help at any time.</source>
        <translation>Mit F1 erhalten Sie jederzeit Hilfe.</translation>
    </message>
    <message>
        <source>Quorate logo</source>
        <translation>Quorate-Logo</translation>
    </message>
</context>
<context>
    <name>quorate::ui::WorkWatch</name>
    <message>
        <source>Practice nodes keep running on this computer after you quit, unless you stop them. You can start them again under Cluster &gt; Practice clusters.</source>
        <translation>Übungsknoten laufen nach dem Beenden auf diesem Computer weiter, sofern Sie sie nicht stoppen. Unter Cluster &gt; Übungscluster können Sie sie wieder starten.</translation>
    </message>
    <message>
        <source>Quit without stopping</source>
        <translation>Beenden, ohne zu stoppen</translation>
    </message>
    <message>
        <source>Stop and quit</source>
        <translation>Stoppen und beenden</translation>
    </message>
    <message>
        <source>Stopping…</source>
        <translation>Wird angehalten…</translation>
    </message>
    <message>
        <source>Work already sent to a node continues there.</source>
        <translation>Bereits an einen Knoten gesendete Aufträge laufen dort weiter.</translation>
    </message>
    <message>
        <source>At the next start, Quorate checks every node and offers to resume the run.</source>
        <translation>Beim nächsten Start prüft Quorate alle Knoten und bietet an, den Lauf fortzusetzen.</translation>
    </message>
    <message>
        <source>A drain stops where it is, and its node accepts no new work until you return it to service.</source>
        <translation>Das Leeren wird angehalten, und der Knoten nimmt keine neue Last an, bis Sie ihn wieder in Betrieb nehmen.</translation>
    </message>
    <message>
        <source>Quorate stops monitoring manual work on nodes.</source>
        <translation>Quorate überwacht manuelle Arbeiten an Knoten nicht weiter.</translation>
    </message>
    <message>
        <source>An action that cannot be stopped continues unmonitored. No other change is possible for up to 3 minutes.</source>
        <translation>Eine Aktion, die nicht gestoppt werden kann, läuft unüberwacht weiter. Bis zu 3 Minuten lang ist keine andere Änderung möglich.</translation>
    </message>
    <message>
        <source>Staging of the package stops. You can resume it later.</source>
        <translation>Die Bereitstellung des Pakets wird angehalten. Sie können sie später fortsetzen.</translation>
    </message>
    <message>
        <source>Practice clusters keep running.</source>
        <translation>Übungscluster laufen weiter.</translation>
    </message>
    <message>
        <source>A package is being staged</source>
        <translation>Ein Paket wird gerade bereitgestellt</translation>
    </message>
    <message>
        <source>To let the work continue, close the window instead.</source>
        <translation>Damit die Arbeit weiterläuft, schließen Sie stattdessen nur das Fenster.</translation>
    </message>
    <message>
        <source>A run and an action are in progress</source>
        <translation>Ein Lauf und eine Aktion sind aktiv</translation>
    </message>
    <message>
        <source>A run is in progress</source>
        <translation>Ein Lauf ist aktiv</translation>
    </message>
    <message>
        <source>An action is in progress</source>
        <translation>Eine Aktion läuft</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Beenden</translation>
    </message>
    <message>
        <source>Keep running</source>
        <translation>Weiterlaufen lassen</translation>
    </message>
</context>
</TS>
