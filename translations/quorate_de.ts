<?xml version="1.0" encoding="UTF-8"?>

<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
    <context>
        <name>whole sentences and words</name>
        <message>
            <source>While %1 restarts (%2) %3</source>
            <translation>Während %1 neu startet (%2), %3</translation>
        </message>
        <message>
            <source>While %1 restarts %2</source>
            <translation>Während %1 neu startet, %2</translation>
        </message>
        <message>
            <source>While %1 is drained (%2) %3</source>
            <translation>Während %1 geräumt ist (%2), %3</translation>
        </message>
        <message>
            <source>While %1 is drained %2</source>
            <translation>Während %1 geräumt ist, %2</translation>
        </message>
        <message>
            <source>While %1 is shut down (%2) %3</source>
            <translation>Während %1 heruntergefahren ist (%2), %3</translation>
        </message>
        <message>
            <source>While %1 is shut down %2</source>
            <translation>Während %1 heruntergefahren ist, %2</translation>
        </message>
        <message>
            <source>While %1 is updated (%2) %3</source>
            <translation>Während %1 aktualisiert wird (%2), %3</translation>
        </message>
        <message>
            <source>While %1 is updated %2</source>
            <translation>Während %1 aktualisiert wird, %2</translation>
        </message>
        <message>
            <source>While %1 does not serve (%2) %3</source>
            <translation>Während %1 außer Betrieb ist (%2), %3</translation>
        </message>
        <message>
            <source>While %1 does not serve %2</source>
            <translation>Während %1 außer Betrieb ist, %2</translation>
        </message>
        <message>
            <source>While %1 is out (%2) %3</source>
            <translation>Während %1 fehlt (%2), %3</translation>
        </message>
        <message>
            <source>While %1 is out %2</source>
            <translation>Während %1 fehlt, %2</translation>
        </message>
        <message>
            <source>it goes on voting</source>
            <translation>stimmt er weiter mit ab</translation>
        </message>
        <message>
            <source>about %1</source>
            <translation>etwa %1</translation>
        </message>
        <message>
            <source>until somebody starts it again</source>
            <translation>bis ihn jemand wieder startet</translation>
        </message>
        <message>
            <source>one more failure stops the cluster</source>
            <translation>bringt ein weiterer Ausfall den Cluster zum Stillstand</translation>
        </message>
        <message>
            <source>there is no service</source>
            <translation>gibt es keinen Dienst</translation>
        </message>
        <message>
            <source>one more node may fail without stopping the cluster</source>
            <translation>darf ein weiterer Knoten ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>If %1 restarts now%2, the cluster loses its majority and stops</source>
            <translation>Wenn %1 jetzt neu startet%2, verliert der Cluster seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 restarts now%2, the cluster may lose its majority and stop</source>
            <translation>Wenn %1 jetzt neu startet%2, verliert der Cluster vielleicht seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is drained now%2, the cluster loses its majority and stops</source>
            <translation>Wenn %1 jetzt geräumt wird%2, verliert der Cluster seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is drained now%2, the cluster may lose its majority and stop</source>
            <translation>Wenn %1 jetzt geräumt wird%2, verliert der Cluster vielleicht seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is shut down now%2, the cluster loses its majority and stops</source>
            <translation>Wenn %1 jetzt heruntergefahren wird%2, verliert der Cluster seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is shut down now%2, the cluster may lose its majority and stop</source>
            <translation>Wenn %1 jetzt heruntergefahren wird%2, verliert der Cluster vielleicht seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is updated now%2, the cluster loses its majority and stops</source>
            <translation>Wenn %1 jetzt aktualisiert wird%2, verliert der Cluster seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is updated now%2, the cluster may lose its majority and stop</source>
            <translation>Wenn %1 jetzt aktualisiert wird%2, verliert der Cluster vielleicht seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is out now%2, the cluster loses its majority and stops</source>
            <translation>Wenn %1 jetzt wegfällt%2, verliert der Cluster seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>If %1 is out now%2, the cluster may lose its majority and stop</source>
            <translation>Wenn %1 jetzt wegfällt%2, verliert der Cluster vielleicht seine Mehrheit und steht still</translation>
        </message>
        <message>
            <source>One more failure stops the cluster</source>
            <translation>Ein weiterer Ausfall bringt den Cluster zum Stillstand</translation>
        </message>
        <message>
            <source>One more failure may stop the cluster</source>
            <translation>Ein weiterer Ausfall bringt den Cluster vielleicht zum Stillstand</translation>
        </message>
        <message>
            <source>One failure may stop the cluster</source>
            <translation>Ein Ausfall bringt den Cluster vielleicht zum Stillstand</translation>
        </message>
        <message>
            <source>One more node may fail without stopping the cluster</source>
            <translation>Ein weiterer Knoten darf ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>%1 more nodes may fail without stopping the cluster</source>
            <translation>%1 weitere Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>the cluster has lost its majority</source>
            <translation>Der Cluster hat seine Mehrheit verloren</translation>
        </message>
        <message>
            <source>it is not known whether the cluster has its majority</source>
            <translation>Es ist nicht bekannt, ob der Cluster seine Mehrheit hat</translation>
        </message>
        <message>
            <source>It serves again when one more voter is ready</source>
            <translation>Der Cluster arbeitet wieder, sobald ein weiterer Stimmberechtigter bereit ist</translation>
        </message>
        <message>
            <source>It serves again when %1 more voters are ready</source>
            <translation>Der Cluster arbeitet wieder, sobald %1 weitere Stimmberechtigte bereit sind</translation>
        </message>
        <message>
            <source>No node has answered yet</source>
            <translation>Noch kein Knoten hat geantwortet</translation>
        </message>
        <message>
            <source>%1 reports %2 as down, but other peers still see it</source>
            <translation>%1 meldet %2 als ausgefallen, aber andere sehen ihn noch</translation>
        </message>
        <message>
            <source>%1 report %2 as down, but other peers still see it</source>
            <translation>%1 melden %2 als ausgefallen, aber andere sehen ihn noch</translation>
        </message>
        <message>
            <source>%1 reports %2 as down, but %2 answers and calls itself ready</source>
            <translation>%1 meldet %2 als ausgefallen, aber %2 antwortet und nennt sich bereit</translation>
        </message>
        <message>
            <source>%1 report %2 as down, but %2 answers and calls itself ready</source>
            <translation>%1 melden %2 als ausgefallen, aber %2 antwortet und nennt sich bereit</translation>
        </message>
        <message>
            <source>%1 leads; %2 goes first</source>
            <translation>%1 ist Leader; zuerst ist %2 an der Reihe</translation>
        </message>
        <message>
            <source>%1 leads; %2 go first</source>
            <translation>%1 ist Leader; zuerst sind %2 an der Reihe</translation>
        </message>
        <message>
            <source>%1 and %2</source>
            <translation>%1 und %2</translation>
        </message>
        <message>
            <source>%1 until %2</source>
            <translation>%1 bis %2</translation>
        </message>
        <message>
            <source>Drain %1</source>
            <translation>%1 räumen</translation>
        </message>
        <message>
            <source>Resume %1</source>
            <translation>%1 freigeben</translation>
        </message>
        <message>
            <source>Reboot %1</source>
            <translation>%1 neu starten</translation>
        </message>
        <message>
            <source>Shut down %1</source>
            <translation>%1 herunterfahren</translation>
        </message>
        <message>
            <source>Cordon %1</source>
            <translation>%1 sperren</translation>
        </message>
        <message>
            <source>Upgrade to %1</source>
            <translation>Upgrade auf %1</translation>
        </message>
        <message>
            <source>%1 since %2</source>
            <translation>%1 seit %2</translation>
        </message>
        <message>
            <source>%1 cannot be reached</source>
            <translation>%1 ist nicht erreichbar</translation>
        </message>
        <message>
            <source>%1 and %2 cannot be reached</source>
            <translation>%1 und %2 nicht erreichbar</translation>
        </message>
        <message>
            <source>%1 (planned)</source>
            <translation>%1 (geplant)</translation>
        </message>
        <message>
            <source>its peers wait before they give it up</source>
            <translation>die anderen warten noch, bevor sie ihn aufgeben</translation>
        </message>
        <message>
            <source>their peers wait before they give it up</source>
            <translation>die anderen warten noch, bevor sie sie aufgeben</translation>
        </message>
        <message>
            <source>Two nodes may fail without stopping the cluster</source>
            <translation>Zwei Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>Two more nodes may fail without stopping the cluster</source>
            <translation>Zwei weitere Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>two more nodes may fail without stopping the cluster</source>
            <translation>dürfen zwei weitere Knoten ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>It serves again when two more voters are ready</source>
            <translation>Der Cluster arbeitet wieder, sobald zwei weitere Stimmberechtigte bereit sind</translation>
        </message>
        <message>
            <source>Three nodes may fail without stopping the cluster</source>
            <translation>Drei Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>Three more nodes may fail without stopping the cluster</source>
            <translation>Drei weitere Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>three more nodes may fail without stopping the cluster</source>
            <translation>dürfen drei weitere Knoten ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>It serves again when three more voters are ready</source>
            <translation>Der Cluster arbeitet wieder, sobald drei weitere Stimmberechtigte bereit sind</translation>
        </message>
        <message>
            <source>Four nodes may fail without stopping the cluster</source>
            <translation>Vier Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>Four more nodes may fail without stopping the cluster</source>
            <translation>Vier weitere Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>four more nodes may fail without stopping the cluster</source>
            <translation>dürfen vier weitere Knoten ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>It serves again when four more voters are ready</source>
            <translation>Der Cluster arbeitet wieder, sobald vier weitere Stimmberechtigte bereit sind</translation>
        </message>
        <message>
            <source>Five nodes may fail without stopping the cluster</source>
            <translation>Fünf Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>Five more nodes may fail without stopping the cluster</source>
            <translation>Fünf weitere Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>five more nodes may fail without stopping the cluster</source>
            <translation>dürfen fünf weitere Knoten ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>It serves again when five more voters are ready</source>
            <translation>Der Cluster arbeitet wieder, sobald fünf weitere Stimmberechtigte bereit sind</translation>
        </message>
        <message>
            <source>Six nodes may fail without stopping the cluster</source>
            <translation>Sechs Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>Six more nodes may fail without stopping the cluster</source>
            <translation>Sechs weitere Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>six more nodes may fail without stopping the cluster</source>
            <translation>dürfen sechs weitere Knoten ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>It serves again when six more voters are ready</source>
            <translation>Der Cluster arbeitet wieder, sobald sechs weitere Stimmberechtigte bereit sind</translation>
        </message>
        <message>
            <source>Seven nodes may fail without stopping the cluster</source>
            <translation>Sieben Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>Seven more nodes may fail without stopping the cluster</source>
            <translation>Sieben weitere Knoten dürfen ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>seven more nodes may fail without stopping the cluster</source>
            <translation>dürfen sieben weitere Knoten ausfallen, ohne dass der Cluster stillsteht</translation>
        </message>
        <message>
            <source>It serves again when seven more voters are ready</source>
            <translation>Der Cluster arbeitet wieder, sobald sieben weitere Stimmberechtigte bereit sind</translation>
        </message>
        <message>
            <source>NODE</source>
            <translation>KNOTEN</translation>
        </message>
        <message>
            <source>NODES</source>
            <translation>KNOTEN</translation>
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
            <source>USER</source>
            <translation>BENUTZER</translation>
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
            <source>WHERE</source>
            <translation>WO</translation>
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
            <source>PACKAGE</source>
            <translation>PAKET</translation>
        </message>
        <message>
            <source>TITLE</source>
            <translation>TITEL</translation>
        </message>
        <message>
            <source>PRODUCT</source>
            <translation>PRODUKT</translation>
        </message>
        <message>
            <source>KIND</source>
            <translation>ART</translation>
        </message>
        <message>
            <source>UNTIL</source>
            <translation>BIS</translation>
        </message>
        <message>
            <source>WHAT</source>
            <translation>WAS</translation>
        </message>
        <message>
            <source>KEY</source>
            <translation>NAME</translation>
        </message>
        <message>
            <source>VALUE</source>
            <translation>WERT</translation>
        </message>
        <message>
            <source>SERVER</source>
            <translation>SERVER</translation>
        </message>
        <message>
            <source>VENDOR</source>
            <translation>HERSTELLER</translation>
        </message>
        <message>
            <source>TRANSPORT</source>
            <translation>TRANSPORT</translation>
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
            <source>Days</source>
            <translation>Tage</translation>
        </message>
        <message>
            <source>Ends</source>
            <translation>Läuft ab</translation>
        </message>
        <message>
            <source>Made</source>
            <translation>Erstellt</translation>
        </message>
        <message>
            <source>WHY</source>
            <translation>GRUND</translation>
        </message>
        <message>
            <source>ADDRESS</source>
            <translation>ADRESSE</translation>
        </message>
        <message>
            <source> (its peers wait before they give it up)</source>
            <translation> (die anderen warten noch, bevor sie ihn aufgeben)</translation>
        </message>
        <message>
            <source> (their peers wait before they give it up)</source>
            <translation> (die anderen warten noch, bevor sie sie aufgeben)</translation>
        </message>
        <message>
            <source>%1 ready, %2, voter, stable for %3</source>
            <translation>%1 bereit, %2, stimmberechtigt, stabil für %3</translation>
        </message>
        <message>
            <source>%1 ready, %2, stable for %3</source>
            <translation>%1 bereit, %2, stabil für %3</translation>
        </message>
        <message>
            <source>%1 ready, voter, stable for %2</source>
            <translation>%1 bereit, stimmberechtigt, stabil für %2</translation>
        </message>
        <message>
            <source>%1 ready, stable for %2</source>
            <translation>%1 bereit, stabil für %2</translation>
        </message>
        <message>
            <source>%1 was down for %2</source>
            <translation>%1 war %2 lang ausgefallen</translation>
        </message>
        <message>
            <source>%1 has been down for %2</source>
            <translation>%1 ist seit %2 ausgefallen</translation>
        </message>
        <message>
            <source>%1 was draining for %2</source>
            <translation>%1 wurde %2 lang geräumt</translation>
        </message>
        <message>
            <source>%1 has been draining for %2</source>
            <translation>%1 wird seit %2 geräumt</translation>
        </message>
        <message>
            <source>%1 was drained for %2</source>
            <translation>%1 war %2 lang geräumt</translation>
        </message>
        <message>
            <source>%1 has been drained for %2</source>
            <translation>%1 ist seit %2 geräumt</translation>
        </message>
        <message>
            <source>%1 was updating for %2</source>
            <translation>%1 wurde %2 lang aktualisiert</translation>
        </message>
        <message>
            <source>%1 has been updating for %2</source>
            <translation>%1 wird seit %2 aktualisiert</translation>
        </message>
        <message>
            <source>%1 was restarting for %2</source>
            <translation>%1 startete %2 lang neu</translation>
        </message>
        <message>
            <source>%1 has been restarting for %2</source>
            <translation>%1 startet seit %2 neu</translation>
        </message>
        <message>
            <source>%1 was starting for %2</source>
            <translation>%1 startete %2 lang</translation>
        </message>
        <message>
            <source>%1 has been starting for %2</source>
            <translation>%1 startet seit %2</translation>
        </message>
        <message>
            <source>%1 was joining for %2</source>
            <translation>%1 trat %2 lang bei</translation>
        </message>
        <message>
            <source>%1 has been joining for %2</source>
            <translation>%1 tritt seit %2 bei</translation>
        </message>
        <message>
            <source>%1 was not-ready for %2</source>
            <translation>%1 war nicht bereit, Dauer: %2</translation>
        </message>
        <message>
            <source>%1 has been not-ready for %2</source>
            <translation>%1 ist seit %2 nicht bereit</translation>
        </message>
        <message>
            <source>%1 was stopped for %2</source>
            <translation>%1 war %2 lang gestoppt</translation>
        </message>
        <message>
            <source>%1 has been stopped for %2</source>
            <translation>%1 ist seit %2 gestoppt</translation>
        </message>
        <message>
            <source>ready</source>
            <translation>bereit</translation>
        </message>
        <message>
            <source>busy</source>
            <translation>beschäftigt</translation>
        </message>
        <message>
            <source>grace</source>
            <translation>Karenzzeit</translation>
        </message>
        <message>
            <source>down</source>
            <translation>ausgefallen</translation>
        </message>
        <message>
            <source>draining</source>
            <translation>wird geräumt</translation>
        </message>
        <message>
            <source>drained</source>
            <translation>geräumt</translation>
        </message>
        <message>
            <source>updating</source>
            <translation>wird aktualisiert</translation>
        </message>
        <message>
            <source>restarting</source>
            <translation>startet neu</translation>
        </message>
        <message>
            <source>starting</source>
            <translation>startet</translation>
        </message>
        <message>
            <source>joining</source>
            <translation>tritt bei</translation>
        </message>
        <message>
            <source>leaving</source>
            <translation>verlässt den Cluster</translation>
        </message>
        <message>
            <source>not-ready</source>
            <translation>nicht bereit</translation>
        </message>
        <message>
            <source>act</source>
            <translation>Aktion</translation>
        </message>
        <message>
            <source>run</source>
            <translation>Lauf</translation>
        </message>
        <message>
            <source>connect</source>
            <translation>Verbindung</translation>
        </message>
        <message>
            <source>setting</source>
            <translation>Einstellung</translation>
        </message>
        <message>
            <source>trust</source>
            <translation>Vertrauen</translation>
        </message>
        <message>
            <source>node</source>
            <translation>Knoten</translation>
        </message>
        <message>
            <source>now</source>
            <translation>jetzt</translation>
        </message>
        <message>
            <source>base</source>
            <translation>Basis</translation>
        </message>
        <message>
            <source>add-on</source>
            <translation>Erweiterung</translation>
        </message>
        <message>
            <source>system</source>
            <translation>System</translation>
        </message>
        <message>
            <source>package</source>
            <translation>Paket</translation>
        </message>
        <message>
            <source>deployment</source>
            <translation>Deployment</translation>
        </message>
        <message>
            <source>Data</source>
            <translation>Daten</translation>
        </message>
        <message>
            <source>Resume</source>
            <translation>Fortsetzen</translation>
        </message>
        <message>
            <source>resumed</source>
            <translation>fortgesetzt</translation>
        </message>
        <message>
            <source>primary</source>
            <translation>primär</translation>
        </message>
        <message>
            <source>replica</source>
            <translation>Replikat</translation>
        </message>
        <message>
            <source>standalone</source>
            <translation>eigenständig</translation>
        </message>
        <message>
            <source>Done</source>
            <translation>Erledigt</translation>
        </message>
        <message>
            <source>service</source>
            <translation>Dienst</translation>
        </message>
        <message>
            <source>all %1 in use</source>
            <translation>alle %1 in Gebrauch</translation>
        </message>
        <message>
            <source>Drain %1: done</source>
            <translation>%1 räumen: erledigt</translation>
        </message>
        <message>
            <source>Resume %1: done</source>
            <translation>%1 freigeben: erledigt</translation>
        </message>
        <message>
            <source>Reboot %1: done</source>
            <translation>%1 neu starten: erledigt</translation>
        </message>
        <message>
            <source>Shut down %1: done</source>
            <translation>%1 herunterfahren: erledigt</translation>
        </message>
        <message>
            <source>Cordon %1: done</source>
            <translation>%1 sperren: erledigt</translation>
        </message>
        <message>
            <source>%1 was down for %2 (planned: %3)</source>
            <translation>%1 war %2 lang ausgefallen (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been down for %2 (planned: %3)</source>
            <translation>%1 ist seit %2 ausgefallen (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was draining for %2 (planned: %3)</source>
            <translation>%1 wurde %2 lang geräumt (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been draining for %2 (planned: %3)</source>
            <translation>%1 wird seit %2 geräumt (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was drained for %2 (planned: %3)</source>
            <translation>%1 war %2 lang geräumt (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been drained for %2 (planned: %3)</source>
            <translation>%1 ist seit %2 geräumt (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was updating for %2 (planned: %3)</source>
            <translation>%1 wurde %2 lang aktualisiert (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been updating for %2 (planned: %3)</source>
            <translation>%1 wird seit %2 aktualisiert (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was restarting for %2 (planned: %3)</source>
            <translation>%1 startete %2 lang neu (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been restarting for %2 (planned: %3)</source>
            <translation>%1 startet seit %2 neu (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was starting for %2 (planned: %3)</source>
            <translation>%1 startete %2 lang (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been starting for %2 (planned: %3)</source>
            <translation>%1 startet seit %2 (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was joining for %2 (planned: %3)</source>
            <translation>%1 trat %2 lang bei (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been joining for %2 (planned: %3)</source>
            <translation>%1 tritt seit %2 bei (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was not-ready for %2 (planned: %3)</source>
            <translation>%1 war %2 lang nicht bereit (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been not-ready for %2 (planned: %3)</source>
            <translation>%1 ist seit %2 nicht bereit (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 was stopped for %2 (planned: %3)</source>
            <translation>%1 war %2 lang gestoppt (geplant: %3)</translation>
        </message>
        <message>
            <source>%1 has been stopped for %2 (planned: %3)</source>
            <translation>%1 ist seit %2 gestoppt (geplant: %3)</translation>
        </message>
        <message>
            <source>evaluation</source>
            <translation>Test</translation>
        </message>
        <message>
            <source>pre-release</source>
            <translation>Vorabversion</translation>
        </message>
        <message>
            <source>concurrent</source>
            <translation>gleichzeitige Nutzung</translation>
        </message>
        <message>
            <source>non-concurrent</source>
            <translation>nicht gleichzeitige Nutzung</translation>
        </message>
        <message>
            <source>Start</source>
            <translation>Beginn</translation>
        </message>
        <message>
            <source>End</source>
            <translation>Ende</translation>
        </message>
    </context>
    <context>
        <name>ui/activity</name>
        <message>
            <source>Time</source>
            <translation>Zeit</translation>
        </message>
        <message>
            <source>Cluster</source>
            <translation>Cluster</translation>
        </message>
        <message>
            <source>Who</source>
            <translation>Wer</translation>
        </message>
        <message>
            <source>Kind</source>
            <translation>Art</translation>
        </message>
        <message>
            <source>What</source>
            <translation>Was</translation>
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
            <source>Nothing has been done yet.</source>
            <translation>Noch wurde nichts getan.</translation>
        </message>
        <message>
            <source>Every change that is made from here is listed with its time and name.</source>
            <translation>Jede Änderung, die von hier ausgeht, steht hier mit Zeit und Namen.</translation>
        </message>
    </context>
    <context>
        <name>ui/certificates</name>
        <message>
            <source>%1, until %2</source>
            <translation>%1, bis %2</translation>
        </message>
        <message>
            <source>%1 (root, not sent)</source>
            <translation>%1 (Stammzertifikat, nicht gesendet)</translation>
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
            <source>%1, asks for a client certificate</source>
            <translation>%1, verlangt ein Client-Zertifikat</translation>
        </message>
        <message>
            <source>Problem</source>
            <translation>Problem</translation>
        </message>
        <message>
            <source>Note</source>
            <translation>Hinweis</translation>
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
            <source>Filter certificates</source>
            <translation>Zertifikate filtern</translation>
        </message>
        <message>
            <source>Look now</source>
            <translation>Jetzt nachsehen</translation>
        </message>
        <message>
            <source>More</source>
            <translation>Mehr</translation>
        </message>
        <message>
            <source>Endpoints of your own, files, signing requests</source>
            <translation>Eigene Endpunkte, Dateien, Zertifikatsanforderungen</translation>
        </message>
        <message>
            <source>&amp;Endpoints…</source>
            <translation>&amp;Endpunkte…</translation>
        </message>
        <message>
            <source>Save as &amp;calendar…</source>
            <translation>Als &amp;Kalender speichern…</translation>
        </message>
        <message>
            <source>Save as &amp;table…</source>
            <translation>Als &amp;Tabelle speichern…</translation>
        </message>
        <message>
            <source>&amp;Judge a certificate…</source>
            <translation>Zertifikat &amp;beurteilen…</translation>
        </message>
        <message>
            <source>New signing &amp;request…</source>
            <translation>Neue &amp;Zertifikatsanforderung…</translation>
        </message>
        <message>
            <source>Servers that &amp;trust each other…</source>
            <translation>Server, die einander &amp;vertrauen…</translation>
        </message>
        <message>
            <source>&amp;Add a trusted CA…</source>
            <translation>Vertrauenswürdige CA &amp;hinzufügen…</translation>
        </message>
        <message>
            <source>Remo&amp;ve a trusted CA</source>
            <translation>Vertrauenswürdige CA ent&amp;fernen</translation>
        </message>
        <message>
            <source>Exchange…</source>
            <translation>Austauschen…</translation>
        </message>
        <message>
            <source>Certificates</source>
            <translation>Zertifikate</translation>
        </message>
        <message>
            <source>No certificate is known yet.</source>
            <translation>Noch ist kein Zertifikat bekannt.</translation>
        </message>
        <message>
            <source>Quorate does a TLS handshake with each endpoint of your clusters.</source>
            <translation>Quorate führt mit jedem Endpunkt Ihrer Cluster einen TLS-Handshake durch.</translation>
        </message>
        <message>
            <source>Looking at every endpoint</source>
            <translation>Jeder Endpunkt wird angesehen</translation>
        </message>
        <message>
            <source>%1 old</source>
            <translation>%1 alt</translation>
        </message>
        <message>
            <source>Certificates have not been checked yet.</source>
            <translation>Die Zertifikate wurden noch nicht geprüft.</translation>
        </message>
        <message>
            <source>Endpoints of your own</source>
            <translation>Eigene Endpunkte</translation>
        </message>
        <message>
            <source>HOST:PORT, postgresql://HOST, smtp://HOST or ldap://HOST, with spaces between</source>
            <translation>HOST:PORT, postgresql://HOST, smtp://HOST oder ldap://HOST, durch Leerzeichen getrennt</translation>
        </message>
        <message>
            <source>Watch these</source>
            <translation>Diese überwachen</translation>
        </message>
        <message>
            <source>Certificate checks will trust every server certificate that these have issued. Connections to clusters are not affected.</source>
            <translation>Zertifikatsprüfungen vertrauen dann jedem Serverzertifikat, das diese CAs ausgestellt haben. Verbindungen zu Clustern sind nicht betroffen.</translation>
        </message>
        <message>
            <source>Add a trusted CA</source>
            <translation>Vertrauenswürdige CA hinzufügen</translation>
        </message>
        <message>
            <source>Trust these certificates</source>
            <translation>Diesen Zertifikaten vertrauen</translation>
        </message>
        <message>
            <source>Authorities to trust</source>
            <translation>Vertrauenswürdige Zertifizierungsstellen</translation>
        </message>
        <message>
            <source>All files (*)</source>
            <translation>Alle Dateien (*)</translation>
        </message>
        <message>
            <source>Save expiry dates as a calendar</source>
            <translation>Ablaufdaten als Kalender speichern</translation>
        </message>
        <message>
            <source>Save the table</source>
            <translation>Tabelle speichern</translation>
        </message>
        <message>
            <source>Calendars (*.ics)</source>
            <translation>Kalender (*.ics)</translation>
        </message>
        <message>
            <source>Tables (*.csv)</source>
            <translation>Tabellen (*.csv)</translation>
        </message>
        <message>
            <source>its authority %1 expires first</source>
            <translation>seine Zertifizierungsstelle %1 läuft früher ab</translation>
        </message>
        <message>
            <source>Valid</source>
            <translation>Gültig</translation>
        </message>
        <message>
            <source>Expiring</source>
            <translation>Läuft ab</translation>
        </message>
        <message>
            <source>Not trusted</source>
            <translation>Nicht vertrauenswürdig</translation>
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
            <source>unknown</source>
            <translation>unbekannt</translation>
        </message>
        <message>
            <source>ended</source>
            <translation>abgelaufen</translation>
        </message>
        <message>
            <source>%1 d</source>
            <translation>%1 Tage</translation>
        </message>
        <message>
            <source>Ends in</source>
            <translation>Läuft ab in</translation>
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
            <source>The signing request for %1 is ready</source>
            <translation>Die Zertifikatsanforderung für %1 ist fertig</translation>
        </message>
        <message>
            <source>Send the file to your authority. When its answer comes, choose &quot;Exchange…&quot; and give it that file: Quorate finds the key.</source>
            <translation>Senden Sie die Datei an Ihre Zertifizierungsstelle. Wenn deren Antwort kommt, wählen Sie „Austauschen…“ und geben Sie dort diese Datei an: Quorate findet den Schlüssel.</translation>
        </message>
        <message>
            <source>Rehearsal of %1</source>
            <translation>Probelauf für %1</translation>
        </message>
        <message>
            <source>%1, issued by %2, until %3, SHA-256 %4</source>
            <translation>%1, ausgestellt von %2, bis %3, SHA-256 %4</translation>
        </message>
        <message>
            <source>covers %1</source>
            <translation>deckt %1 ab</translation>
        </message>
        <message>
            <source>does not cover %1</source>
            <translation>deckt %1 nicht ab</translation>
        </message>
        <message>
            <source>Name</source>
            <translation>Name</translation>
        </message>
        <message>
            <source>%1 to %2 (%3 d)</source>
            <translation>%1 bis %2 (%3 Tage)</translation>
        </message>
        <message>
            <source>%1, matches</source>
            <translation>%1, passt</translation>
        </message>
        <message>
            <source>missing</source>
            <translation>fehlt</translation>
        </message>
        <message>
            <source>no intermediates</source>
            <translation>keine Zwischenzertifikate</translation>
        </message>
        <message>
            <source>%1 certificates, in order</source>
            <translation>%1 Zertifikate, in der richtigen Reihenfolge</translation>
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
            <source>Candidate</source>
            <translation>Kandidat</translation>
        </message>
        <message>
            <source>Which certificate of the cluster</source>
            <translation>Welches Zertifikat des Clusters</translation>
        </message>
        <message>
            <source>Choose file…</source>
            <translation>Datei auswählen…</translation>
        </message>
        <message>
            <source>Paste</source>
            <translation>Einfügen</translation>
        </message>
        <message>
            <source>Names it covers</source>
            <translation>Namen, die es abdeckt</translation>
        </message>
        <message>
            <source>What each endpoint serves, and what would change</source>
            <translation>Was jeder Endpunkt ausliefert und was sich ändern würde</translation>
        </message>
        <message>
            <source>Endpoints</source>
            <translation>Endpunkte</translation>
        </message>
        <message>
            <source>No certificate chosen yet.</source>
            <translation>Noch wurde kein Zertifikat gewählt.</translation>
        </message>
        <message>
            <source>Drop its files here: certificate, intermediates and key, in any form. Or paste them, or the HOST:PORT that serves it.</source>
            <translation>Ziehen Sie die Dateien hierher: Zertifikat, Zwischenzertifikate und Schlüssel, in beliebiger Form. Oder fügen Sie sie ein, oder HOST:PORT der Stelle, die es ausliefert.</translation>
        </message>
        <message>
            <source>Save report</source>
            <translation>Bericht speichern</translation>
        </message>
        <message>
            <source>Roll back…</source>
            <translation>Zurücksetzen…</translation>
        </message>
        <message>
            <source>Stop watching</source>
            <translation>Nicht mehr beobachten</translation>
        </message>
        <message>
            <source>Back</source>
            <translation>Zurück</translation>
        </message>
        <message>
            <source>Apply</source>
            <translation>Anwenden</translation>
        </message>
        <message>
            <source>Asking every endpoint</source>
            <translation>Jeder Endpunkt wird gefragt</translation>
        </message>
        <message>
            <source>Writing the files</source>
            <translation>Dateien werden geschrieben</translation>
        </message>
        <message>
            <source>Sending</source>
            <translation>Wird gesendet</translation>
        </message>
        <message>
            <source>Nothing is sent before you have seen what it changes.</source>
            <translation>Nichts wird gesendet, bevor Sie gesehen haben, was es ändert.</translation>
        </message>
        <message>
            <source>This certificate can't be used</source>
            <translation>Dieses Zertifikat kann nicht verwendet werden</translation>
        </message>
        <message>
            <source>This product takes a certificate only by hand. Quorate writes the files, says where they belong, and watches until every endpoint serves them.</source>
            <translation>Dieses Produkt nimmt ein Zertifikat nur von Hand an. Quorate schreibt die Dateien, sagt, wohin sie gehören, und beobachtet, bis jeder Endpunkt sie ausliefert.</translation>
        </message>
        <message>
            <source>Applying takes a few minutes. The current pair is kept for rollback.</source>
            <translation>Das Anwenden dauert einige Minuten. Das bisherige Paar wird für den Rückweg aufbewahrt.</translation>
        </message>
        <message>
            <source>Write the files</source>
            <translation>Dateien schreiben</translation>
        </message>
        <message>
            <source>Apply to %1 endpoints</source>
            <translation>Auf %1 Endpunkte anwenden</translation>
        </message>
        <message>
            <source>Certificate, intermediates or key</source>
            <translation>Zertifikat, Zwischenzertifikate oder Schlüssel</translation>
        </message>
        <message>
            <source>Certificates (*.pem *.crt *.cer *.der *.p7b *.p12 *.pfx *.jks *.jceks *.zip *.key)</source>
            <translation>Zertifikate (*.pem *.crt *.cer *.der *.p7b *.p12 *.pfx *.jks *.jceks *.zip *.key)</translation>
        </message>
        <message>
            <source>It will serve %1</source>
            <translation>Er liefert dann %1 aus</translation>
        </message>
        <message>
            <source>Used by %1</source>
            <translation>Verwendet von %1</translation>
        </message>
        <message>
            <source>Give %1 another certificate</source>
            <translation>%1 ein anderes Zertifikat geben</translation>
        </message>
        <message>
            <source>Every endpoint of %1 will serve %2</source>
            <translation>Jeder Endpunkt von %1 liefert dann %2 aus</translation>
        </message>
        <message>
            <source>Restore the previous certificate</source>
            <translation>Das vorherige Zertifikat wiederherstellen</translation>
        </message>
        <message>
            <source>Restore previous certificate</source>
            <translation>Vorheriges Zertifikat wiederherstellen</translation>
        </message>
        <message>
            <source>Save the rehearsal</source>
            <translation>Probelauf speichern</translation>
        </message>
        <message>
            <source>Texts (*.txt)</source>
            <translation>Texte (*.txt)</translation>
        </message>
        <message>
            <source>serving it since %1</source>
            <translation>liefert es seit %1 aus</translation>
        </message>
        <message>
            <source>serves it</source>
            <translation>liefert es aus</translation>
        </message>
        <message>
            <source>serves the previous certificate</source>
            <translation>liefert das vorherige Zertifikat aus</translation>
        </message>
        <message>
            <source>rolled back, but not trusted</source>
            <translation>zurückgesetzt, aber nicht vertrauenswürdig</translation>
        </message>
        <message>
            <source>serves it, but is not trusted</source>
            <translation>liefert es aus, ist aber nicht vertrauenswürdig</translation>
        </message>
        <message>
            <source>not rolled back yet</source>
            <translation>noch nicht zurückgesetzt</translation>
        </message>
        <message>
            <source>still serves the former one</source>
            <translation>liefert noch das frühere aus</translation>
        </message>
        <message>
            <source>does not answer</source>
            <translation>antwortet nicht</translation>
        </message>
        <message>
            <source>Serves now</source>
            <translation>Liefert jetzt aus</translation>
        </message>
        <message>
            <source>no answer</source>
            <translation>keine Antwort</translation>
        </message>
        <message>
            <source>self-signed</source>
            <translation>selbst signiert</translation>
        </message>
        <message>
            <source>Result</source>
            <translation>Ergebnis</translation>
        </message>
        <message>
            <source>The server also has a second certificate, %1</source>
            <translation>Der Server hat außerdem ein zweites Zertifikat, %1</translation>
        </message>
        <message>
            <source>Add the endpoint to the certificate list to check both</source>
            <translation>Nehmen Sie den Endpunkt in die Zertifikatsliste auf, um beide zu prüfen</translation>
        </message>
        <message>
            <source>The file is encrypted</source>
            <translation>Die Datei ist verschlüsselt</translation>
        </message>
        <message>
            <source>Its password</source>
            <translation>Ihr Passwort</translation>
        </message>
        <message>
            <source>Open it</source>
            <translation>Öffnen</translation>
        </message>
        <message>
            <source>what was pasted</source>
            <translation>das Eingefügte</translation>
        </message>
        <message>
            <source>Judge a certificate</source>
            <translation>Zertifikat beurteilen</translation>
        </message>
        <message>
            <source>Would clients trust a server with it? Choose its files, drop them here, or paste them or the HOST:PORT that serves it. Nothing is changed or kept.</source>
            <translation>Würden Clients einem Server damit vertrauen? Wählen Sie die Dateien, ziehen Sie sie hierher, oder fügen Sie sie oder das HOST:PORT ein, das es zeigt. Nichts wird geändert oder behalten.</translation>
        </message>
        <message>
            <source>Close</source>
            <translation>Schließen</translation>
        </message>
        <message>
            <source>Choose files…</source>
            <translation>Dateien wählen…</translation>
        </message>
        <message>
            <source>Host name</source>
            <translation>Hostname</translation>
        </message>
        <message>
            <source>any</source>
            <translation>beliebig</translation>
        </message>
        <message>
            <source>Add a file…</source>
            <translation>Datei hinzufügen…</translation>
        </message>
        <message>
            <source>Only the system's</source>
            <translation>Nur die des Systems</translation>
        </message>
        <message>
            <source>Trusted authorities</source>
            <translation>Zertifizierungsstellen</translation>
        </message>
        <message>
            <source>At</source>
            <translation>Um</translation>
        </message>
        <message>
            <source>now; or like 2027-01-31, or 2027-01-31T12:00:00Z</source>
            <translation>jetzt; oder wie 2027-01-31 oder 2027-01-31T12:00:00Z</translation>
        </message>
        <message>
            <source>Certificates to judge</source>
            <translation>Zu beurteilende Zertifikate</translation>
        </message>
        <message>
            <source>the system's</source>
            <translation>die des Systems</translation>
        </message>
        <message>
            <source>%1, and the system's</source>
            <translation>%1 und die des Systems</translation>
        </message>
        <message>
            <source>Asking the endpoint</source>
            <translation>Der Endpunkt wird gefragt</translation>
        </message>
        <message>
            <source>New signing request</source>
            <translation>Neue Zertifikatsanforderung</translation>
        </message>
        <message>
            <source>The key is made here and stays here. Only the request goes to your authority; when its answer comes, Quorate finds the key that belongs to it.</source>
            <translation>Der Schlüssel entsteht hier und bleibt hier. Nur die Anforderung geht an Ihre Zertifizierungsstelle; wenn deren Antwort kommt, findet Quorate den Schlüssel dazu.</translation>
        </message>
        <message>
            <source>Cancel</source>
            <translation>Abbrechen</translation>
        </message>
        <message>
            <source>Save the request…</source>
            <translation>Anforderung speichern…</translation>
        </message>
        <message>
            <source>Names, one per line</source>
            <translation>Namen, einer je Zeile</translation>
        </message>
        <message>
            <source>Organisation</source>
            <translation>Organisation</translation>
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
            <source>RSA 2048, for old clients</source>
            <translation>RSA 2048, für alte Clients</translation>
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
            <source>Keep the key in the keychain</source>
            <translation>Schlüssel im Schlüsselbund aufbewahren</translation>
        </message>
        <message>
            <source>Write it beside the request, encrypted with a passphrase</source>
            <translation>Neben die Anforderung schreiben, mit einer Passphrase verschlüsselt</translation>
        </message>
        <message>
            <source>Passphrase</source>
            <translation>Passphrase</translation>
        </message>
        <message>
            <source>Once more</source>
            <translation>Noch einmal</translation>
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
            <source>Save the request</source>
            <translation>Anforderung speichern</translation>
        </message>
        <message>
            <source>Signing requests (*.csr)</source>
            <translation>Zertifikatsanforderungen (*.csr)</translation>
        </message>
        <message>
            <source>Making the key</source>
            <translation>Der Schlüssel wird erzeugt</translation>
        </message>
        <message>
            <source>Signing requests made here</source>
            <translation>Hier erstellte Zertifikatsanforderungen</translation>
        </message>
        <message>
            <source>Forget…</source>
            <translation>Vergessen…</translation>
        </message>
        <message>
            <source>Forget the request for %1</source>
            <translation>Anforderung für %1 vergessen</translation>
        </message>
        <message>
            <source>Forget it</source>
            <translation>Vergessen</translation>
        </message>
        <message>
            <source>Its key is deleted. A certificate that comes for it later is of no use.</source>
            <translation>Ihr Schlüssel wird gelöscht. Ein Zertifikat, das später dafür kommt, ist unbrauchbar.</translation>
        </message>
        <message>
            <source>Its key stays in %1.</source>
            <translation>Ihr Schlüssel bleibt in %1.</translation>
        </message>
        <message>
            <source>itself</source>
            <translation>sich selbst</translation>
        </message>
        <message>
            <source>until %1</source>
            <translation>bis %1</translation>
        </message>
        <message>
            <source>other name</source>
            <translation>anderer Name</translation>
        </message>
        <message>
            <source>not known</source>
            <translation>nicht bekannt</translation>
        </message>
        <message>
            <source>Server</source>
            <translation>Server</translation>
        </message>
        <message>
            <source>trusts %1</source>
            <translation>vertraut %1</translation>
        </message>
        <message>
            <source>Through %1</source>
            <translation>Über %1</translation>
        </message>
        <message>
            <source>%1, issued by %2, until %3
SHA-256 %4</source>
            <translation>%1, ausgestellt von %2, bis %3
SHA-256 %4</translation>
        </message>
        <message>
            <source>Servers that have to trust each other</source>
            <translation>Server, die einander vertrauen müssen</translation>
        </message>
        <message>
            <source>What to do</source>
            <translation>Was zu tun ist</translation>
        </message>
        <message>
            <source>Nothing.</source>
            <translation>Nichts.</translation>
        </message>
        <message>
            <source>Servers…</source>
            <translation>Server…</translation>
        </message>
        <message>
            <source>Save certificates…</source>
            <translation>Zertifikate speichern…</translation>
        </message>
        <message>
            <source>Which server trusts which</source>
            <translation>Welcher Server welchem vertraut</translation>
        </message>
        <message>
            <source>No server is known yet.</source>
            <translation>Noch ist kein Server bekannt.</translation>
        </message>
        <message>
            <source>Servers that replicate by HTTPS need each other's certificates.</source>
            <translation>Server, die über HTTPS replizieren, brauchen gegenseitig ihre Zertifikate.</translation>
        </message>
        <message>
            <source>Asking every server</source>
            <translation>Jeder Server wird gefragt</translation>
        </message>
        <message>
            <source>%1 does not report whom it trusts. Choose the files in its certificates folder, or an export of its list</source>
            <translation>%1 verrät niemandem, wem er vertraut. Wählen Sie die Dateien aus seinem Zertifikatsordner oder das, was Sie aus seiner Liste exportiert haben</translation>
        </message>
        <message>
            <source>Choose…</source>
            <translation>Auswählen…</translation>
        </message>
        <message>
            <source>%1 of %2 pairs are missing.</source>
            <translation>Fehlende Paare: %1 von %2.</translation>
        </message>
        <message>
            <source>Still unknown for %1 of %2 pairs.</source>
            <translation>Bei %1 von %2 Paaren lässt es sich noch nicht sagen.</translation>
        </message>
        <message>
            <source>All servers trust each other.</source>
            <translation>Alle Server vertrauen einander.</translation>
        </message>
        <message>
            <source>HOST or HOST:PORT, with spaces between</source>
            <translation>HOST oder HOST:PORT, durch Leerzeichen getrennt</translation>
        </message>
        <message>
            <source>Look at these</source>
            <translation>Diese ansehen</translation>
        </message>
        <message>
            <source>Certificates that %1 trusts</source>
            <translation>Zertifikate, denen %1 vertraut</translation>
        </message>
        <message>
            <source>Save the certificates of all servers</source>
            <translation>Zertifikate aller Server speichern</translation>
        </message>
        <message>
            <source>%1 certificates are in %2.</source>
            <translation>%1 Zertifikate liegen in %2.</translation>
        </message>
        <message>
            <source>Replace files in this folder</source>
            <translation>Dateien in diesem Ordner ersetzen</translation>
        </message>
        <message>
            <source>Replace them</source>
            <translation>Ersetzen</translation>
        </message>
    </context>
    <context>
        <name>ui/cluster</name>
        <message>
            <source>%1 is refused</source>
            <translation>%1 wird abgelehnt</translation>
        </message>
        <message>
            <source>%1 Nothing was sent.</source>
            <translation>%1 Nichts wurde gesendet.</translation>
        </message>
        <message>
            <source>Evidence is not signed here. %1.</source>
            <translation>Nachweise werden hier nicht signiert. %1.</translation>
        </message>
        <message>
            <source>Evidence is signed here by &quot;%1&quot;. To verify it, compare this fingerprint (SHA-256):
%2</source>
            <translation>Nachweise signiert hier „%1“. Wer sie prüft, vergleicht diesen Fingerabdruck (SHA-256):
%2</translation>
        </message>
        <message>
            <source>Also delete pods that won't be recreated elsewhere</source>
            <translation>Auch Pods löschen, die nichts an anderer Stelle neu startet</translation>
        </message>
        <message>
            <source>Also delete pods whose data on the node is lost</source>
            <translation>Auch Pods löschen, deren Daten auf dem Knoten verloren gehen</translation>
        </message>
        <message>
            <source>&amp;Cordon…</source>
            <translation>&amp;Sperren…</translation>
        </message>
        <message>
            <source>&amp;Drain…</source>
            <translation>&amp;Räumen…</translation>
        </message>
        <message>
            <source>&amp;Resume</source>
            <translation>&amp;Freigeben</translation>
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
            <source>Choose a node first</source>
            <translation>Wählen Sie zuerst einen Knoten</translation>
        </message>
        <message>
            <source>This cluster is read-only; switch that off in the Cluster menu</source>
            <translation>Dieser Cluster wird nur gelesen; das lässt sich im Menü „Cluster“ ausschalten</translation>
        </message>
        <message>
            <source>This cannot be done from here on this cluster; do it on the node itself</source>
            <translation>Das geht bei diesem Cluster nicht von hier aus; tun Sie es am Knoten selbst</translation>
        </message>
        <message>
            <source>No node chosen</source>
            <translation>Kein Knoten gewählt</translation>
        </message>
        <message>
            <source>Stop &amp;waiting</source>
            <translation>Nicht mehr &amp;warten</translation>
        </message>
        <message>
            <source>Stop the &amp;drain</source>
            <translation>&amp;Räumen stoppen</translation>
        </message>
        <message>
            <source>Nothing was sent to the node: nothing has to be undone</source>
            <translation>Nichts wurde an den Knoten gesendet: Nichts muss zurückgenommen werden</translation>
        </message>
        <message>
            <source>Pods that have moved stay where they are, and the node takes no new work until it is resumed</source>
            <translation>Pods, die umgezogen sind, bleiben, wo sie sind, und der Knoten nimmt keine neue Arbeit an, bis er freigegeben wird</translation>
        </message>
        <message>
            <source>%1: not possible now</source>
            <translation>%1: derzeit nicht möglich</translation>
        </message>
        <message>
            <source>%1: can't tell whether it is safe</source>
            <translation>%1: ob es sicher ist, lässt sich nicht sagen</translation>
        </message>
        <message>
            <source>Start watching</source>
            <translation>Beobachten beginnen</translation>
        </message>
        <message>
            <source>Nothing. You do it on %1, and Quorate watches.</source>
            <translation>Nichts. Sie tun es an %1, und Quorate beobachtet.</translation>
        </message>
        <message>
            <source>The cluster is no longer known here.</source>
            <translation>Der Cluster ist hier nicht mehr bekannt.</translation>
        </message>
        <message>
            <source>%1: under way</source>
            <translation>%1: im Gange</translation>
        </message>
        <message>
            <source>%1: done</source>
            <translation>%1: erledigt</translation>
        </message>
        <message>
            <source>&amp;Web console</source>
            <translation>&amp;Web-Konsole</translation>
        </message>
        <message>
            <source>SS&amp;H window</source>
            <translation>SSH-F&amp;enster</translation>
        </message>
        <message>
            <source>&amp;Logs</source>
            <translation>&amp;Protokolle</translation>
        </message>
        <message>
            <source>No web browser was found</source>
            <translation>Es wurde kein Webbrowser gefunden</translation>
        </message>
        <message>
            <source>Open this address by hand: %1</source>
            <translation>Öffnen Sie diese Adresse von Hand: %1</translation>
        </message>
        <message>
            <source>No terminal program was found</source>
            <translation>Kein Terminalprogramm gefunden</translation>
        </message>
        <message>
            <source>Connect by hand: ssh %1</source>
            <translation>Verbinden Sie von Hand: ssh %1</translation>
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
            <source>no voter</source>
            <translation>nicht stimmberechtigt</translation>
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
            <source>In grace</source>
            <translation>In der Karenzzeit</translation>
        </message>
        <message>
            <source>Not heard from lately</source>
            <translation>In letzter Zeit nichts gehört</translation>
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
            <translation>Platte frei</translation>
        </message>
        <message>
            <source>Load</source>
            <translation>Last</translation>
        </message>
        <message>
            <source>Seen by peers</source>
            <translation>Von anderen gesehen</translation>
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
            <source>%1 (was %2)</source>
            <translation>%1 (war %2)</translation>
        </message>
        <message>
            <source>Updates</source>
            <translation>Aktualisierungen</translation>
        </message>
        <message>
            <source>not looked for yet</source>
            <translation>noch nicht gesucht</translation>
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
            <source>Reboot needed</source>
            <translation>Neustart nötig</translation>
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
            <source>Why</source>
            <translation>Grund</translation>
        </message>
        <message>
            <source>It does not vote.</source>
            <translation>Er stimmt nicht mit ab.</translation>
        </message>
        <message>
            <source>Last try</source>
            <translation>Letzter Versuch</translation>
        </message>
        <message>
            <source>Last answer</source>
            <translation>Letzte Antwort</translation>
        </message>
        <message>
            <source>%1 ago</source>
            <translation>vor %1</translation>
        </message>
        <message>
            <source>not since Quorate was started</source>
            <translation>nicht, seit Quorate gestartet wurde</translation>
        </message>
        <message>
            <source>Roles</source>
            <translation>Rollen</translation>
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
            <source>Work</source>
            <translation>Arbeit</translation>
        </message>
        <message>
            <source>cordoned: it takes no new work</source>
            <translation>gesperrt: Er nimmt keine neue Arbeit an</translation>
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
            <translation>Befund</translation>
        </message>
        <message>
            <source>cannot be asked</source>
            <translation>kann nicht gefragt werden</translation>
        </message>
        <message>
            <source>does not know it</source>
            <translation>kennt ihn nicht</translation>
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
            <source>No node fits the filter.</source>
            <translation>Kein Knoten passt zum Filter.</translation>
        </message>
        <message>
            <source>Clear the filter to see all nodes.</source>
            <translation>Leeren Sie den Filter, um alle Knoten zu sehen.</translation>
        </message>
        <message>
            <source>What its peers say</source>
            <translation>Was die anderen Knoten sagen</translation>
        </message>
        <message>
            <source>Reconnect…</source>
            <translation>Neu verbinden…</translation>
        </message>
        <message>
            <source>The password is missing or was not accepted.</source>
            <translation>Das Passwort fehlt oder wurde nicht angenommen.</translation>
        </message>
        <message>
            <source>Sign in…</source>
            <translation>Anmelden…</translation>
        </message>
        <message>
            <source>A certificate is not trusted.</source>
            <translation>Einem Zertifikat wird nicht vertraut.</translation>
        </message>
        <message>
            <source>Look at it…</source>
            <translation>Ansehen…</translation>
        </message>
        <message>
            <source>No node can be reached from here. Check this workstation's network first.</source>
            <translation>Von hier aus ist kein Knoten erreichbar. Prüfen Sie zuerst das Netzwerk dieses Arbeitsplatzes.</translation>
        </message>
        <message>
            <source>Try again</source>
            <translation>Erneut versuchen</translation>
        </message>
        <message>
            <source>%1: %2 free, an upgrade needs 12 GB</source>
            <translation>%1: %2 frei, ein Upgrade braucht 12 GB</translation>
        </message>
        <message>
            <source>%1 of %2 nodes hold package %3</source>
            <translation>%1 von %2 Knoten haben Paket %3</translation>
        </message>
        <message>
            <source>Stage…</source>
            <translation>Bereitstellen…</translation>
        </message>
        <message>
            <source>All nodes hold package %1</source>
            <translation>Alle Knoten haben Paket %1</translation>
        </message>
        <message>
            <source>Upgrade…</source>
            <translation>Upgrade…</translation>
        </message>
        <message>
            <source>ready nodes</source>
            <translation>bereite Knoten</translation>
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
            <source>%1: not known</source>
            <translation>%1: nicht bekannt</translation>
        </message>
        <message>
            <source>needs %1 of %2</source>
            <translation>braucht %1 von %2</translation>
        </message>
        <message>
            <source>leader %1</source>
            <translation>Leader %1</translation>
        </message>
        <message>
            <source>no leader known</source>
            <translation>kein Leader bekannt</translation>
        </message>
        <message>
            <source>Nothing recorded yet.</source>
            <translation>Noch nichts aufgezeichnet.</translation>
        </message>
        <message>
            <source>All nodes were ready whenever Quorate was monitoring them.</source>
            <translation>Alle Knoten waren bereit, solange Quorate sie überwacht hat.</translation>
        </message>
        <message>
            <source>A node was not ready once, for %1.</source>
            <translation>Ein Knoten war einmal nicht bereit, für %1.</translation>
        </message>
        <message>
            <source>A node was not ready %1 times, for %2 in total.</source>
            <translation>Ein Knoten war %1-mal nicht bereit, insgesamt %2.</translation>
        </message>
        <message>
            <source>All voters were ready whenever Quorate watched.</source>
            <translation>Alle Stimmberechtigten waren bereit, wann immer Quorate beobachtete.</translation>
        </message>
        <message>
            <source>Voters were not all ready once, for %1.</source>
            <translation>Einmal waren nicht alle Stimmberechtigten bereit, für %1.</translation>
        </message>
        <message>
            <source>%1 times not all voters were ready, %2 in all.</source>
            <translation>%1-mal waren nicht alle Stimmberechtigten bereit, insgesamt %2.</translation>
        </message>
        <message>
            <source>%1 on all</source>
            <translation>%1 auf allen</translation>
        </message>
        <message>
            <source>%1 on %2</source>
            <translation>%1 auf %2</translation>
        </message>
        <message>
            <source>%1, for %2</source>
            <translation>%1, für %2</translation>
        </message>
        <message>
            <source>nobody holds it</source>
            <translation>niemand hält sie</translation>
        </message>
        <message>
            <source>namespace %1</source>
            <translation>Namespace %1</translation>
        </message>
        <message>
            <source>Nothing proves that the listed voters are all there are.</source>
            <translation>Nichts belegt, dass die Liste der Stimmberechtigten vollständig ist.</translation>
        </message>
        <message>
            <source>Confirm…</source>
            <translation>Bestätigen…</translation>
        </message>
        <message>
            <source>Etcd can't be asked directly: %1</source>
            <translation>Etcd lässt sich nicht direkt fragen: %1</translation>
        </message>
        <message>
            <source>%1 is changing this cluster now</source>
            <translation>%1 ändert gerade diesen Cluster</translation>
        </message>
        <message>
            <source>No node is known yet.</source>
            <translation>Noch ist kein Knoten bekannt.</translation>
        </message>
        <message>
            <source>Quorate is asking the nodes of the cluster file.</source>
            <translation>Quorate fragt die Knoten der Clusterdatei.</translation>
        </message>
        <message>
            <source>Quorum</source>
            <translation>Quorum</translation>
        </message>
        <message>
            <source>Voters ready, last 24 h</source>
            <translation>Stimmberechtigte bereit, letzte 24 h</translation>
        </message>
        <message>
            <source>Needs attention</source>
            <translation>Braucht Aufmerksamkeit</translation>
        </message>
        <message>
            <source>Work on this cluster</source>
            <translation>Arbeit an diesem Cluster</translation>
        </message>
        <message>
            <source>Events</source>
            <translation>Ereignisse</translation>
        </message>
        <message>
            <source>Nothing has happened since Quorate began to watch.</source>
            <translation>Seit Quorate beobachtet, ist nichts geschehen.</translation>
        </message>
        <message>
            <source>Availability</source>
            <translation>Verfügbarkeit</translation>
        </message>
        <message>
            <source>Nodes ready, last 24 h</source>
            <translation>Bereite Knoten, letzte 24 h</translation>
        </message>
        <message>
            <source>majority %1</source>
            <translation>Mehrheit %1</translation>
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
            <source>Not known while no node answers.</source>
            <translation>Nicht bekannt, solange kein Knoten antwortet.</translation>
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
            <source>Now</source>
            <translation>Jetzt</translation>
        </message>
        <message>
            <source>No work is under way.</source>
            <translation>Keine Arbeit ist im Gange.</translation>
        </message>
        <message>
            <source>To be undone</source>
            <translation>Zurückzunehmen</translation>
        </message>
        <message>
            <source>Lease</source>
            <translation>Wartungssperre</translation>
        </message>
        <message>
            <source>The practice cluster reported an error: %1</source>
            <translation>Der Übungscluster hat einen Fehler gemeldet: %1</translation>
        </message>
        <message>
            <source>Its logs are in %1</source>
            <translation>Seine Protokolle liegen in %1</translation>
        </message>
        <message>
            <source>as of %1 ago</source>
            <translation>Stand von vor %1</translation>
        </message>
        <message>
            <source>All clusters</source>
            <translation>Alle Cluster</translation>
        </message>
        <message>
            <source>Draining</source>
            <translation>Wird geräumt</translation>
        </message>
        <message>
            <source>Drained</source>
            <translation>Geräumt</translation>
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
            <source>Unknown</source>
            <translation>Unbekannt</translation>
        </message>
        <message>
            <source>Quorate</source>
            <translation>Quorate</translation>
        </message>
        <message>
            <source>At risk</source>
            <translation>Gefährdet</translation>
        </message>
        <message>
            <source>Lost</source>
            <translation>Verloren</translation>
        </message>
        <message>
            <source>Can't be reached</source>
            <translation>Nicht erreichbar</translation>
        </message>
        <message>
            <source>Not serving</source>
            <translation>Außer Betrieb</translation>
        </message>
        <message>
            <source>Can't be reached, its peers still wait</source>
            <translation>Nicht erreichbar, die anderen warten noch</translation>
        </message>
        <message>
            <source>No answer yet</source>
            <translation>Noch keine Antwort</translation>
        </message>
        <message>
            <source>Has no contact with a majority</source>
            <translation>Ohne Kontakt zu einer Mehrheit</translation>
        </message>
        <message>
            <source>Cut off from its peers</source>
            <translation>Von den anderen abgeschnitten</translation>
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
            <source>at risk</source>
            <translation>gefährdet</translation>
        </message>
        <message>
            <source>margin %1</source>
            <translation>Spielraum %1</translation>
        </message>
        <message>
            <source>lost</source>
            <translation>verloren</translation>
        </message>
        <message>
            <source>never seen</source>
            <translation>nie gesehen</translation>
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
            <source>no answer yet</source>
            <translation>noch keine Antwort</translation>
        </message>
    </context>
    <context>
        <name>ui/common</name>
        <message>
            <source>This step changed nothing.</source>
            <translation>Dieser Schritt hat nichts geändert.</translation>
        </message>
        <message>
            <source>The connection failed</source>
            <translation>Die Verbindung ist fehlgeschlagen</translation>
        </message>
        <message>
            <source>The node itself may be fine; this console just could not reach it.</source>
            <translation>Dem Knoten selbst kann es gut gehen; nur diese Konsole konnte ihn nicht erreichen.</translation>
        </message>
        <message>
            <source>Check the network between here and the node, then try again.</source>
            <translation>Prüfen Sie das Netzwerk zwischen hier und dem Knoten und versuchen Sie es dann erneut.</translation>
        </message>
        <message>
            <source>The certificate is not trusted</source>
            <translation>Dem Zertifikat wird nicht vertraut</translation>
        </message>
        <message>
            <source>Nothing was sent, not even the password.</source>
            <translation>Nichts wurde gesendet, auch nicht das Passwort.</translation>
        </message>
        <message>
            <source>Compare the fingerprint with the node's own before trusting it.</source>
            <translation>Vergleichen Sie den Fingerabdruck mit dem des Knotens, bevor Sie ihm vertrauen.</translation>
        </message>
        <message>
            <source>No answer in time</source>
            <translation>Keine rechtzeitige Antwort</translation>
        </message>
        <message>
            <source>It isn't known whether the node did it. It is asked again before anything else is sent.</source>
            <translation>Ob der Knoten es getan hat, ist nicht bekannt. Er wird noch einmal gefragt, bevor etwas anderes gesendet wird.</translation>
        </message>
        <message>
            <source>Wait for the next reading of the node, then try again.</source>
            <translation>Warten Sie, bis der Knoten wieder abgefragt wurde, und versuchen Sie es dann erneut.</translation>
        </message>
        <message>
            <source>Cancelled</source>
            <translation>Abgebrochen</translation>
        </message>
        <message>
            <source>What was done before stays as it is.</source>
            <translation>Was vorher getan wurde, bleibt, wie es ist.</translation>
        </message>
        <message>
            <source>The sign-in was not accepted</source>
            <translation>Die Anmeldung wurde nicht angenommen</translation>
        </message>
        <message>
            <source>Sign in again with a user of this cluster.</source>
            <translation>Melden Sie sich noch einmal mit einem Benutzer dieses Clusters an.</translation>
        </message>
        <message>
            <source>Not allowed for this user</source>
            <translation>Diesem Benutzer nicht erlaubt</translation>
        </message>
        <message>
            <source>Use an account with the right to do this, or ask the administrator of the cluster.</source>
            <translation>Verwenden Sie ein Konto, das dies darf, oder fragen Sie die Verwaltung des Clusters.</translation>
        </message>
        <message>
            <source>Not found</source>
            <translation>Nicht gefunden</translation>
        </message>
        <message>
            <source>Refresh; it may have been removed meanwhile.</source>
            <translation>Aktualisieren Sie die Anzeige; es kann inzwischen entfernt worden sein.</translation>
        </message>
        <message>
            <source>Not possible now</source>
            <translation>Derzeit nicht möglich</translation>
        </message>
        <message>
            <source>Wait until the work in progress on the cluster has ended, then try again.</source>
            <translation>Warten Sie, bis die laufende Arbeit am Cluster beendet ist, und versuchen Sie es dann erneut.</translation>
        </message>
        <message>
            <source>The node reports a failure</source>
            <translation>Der Knoten meldet einen Fehler</translation>
        </message>
        <message>
            <source>Other nodes are not affected.</source>
            <translation>Andere Knoten sind davon nicht berührt.</translation>
        </message>
        <message>
            <source>Read the details and the node's log before trying again.</source>
            <translation>Lesen Sie die Einzelheiten und das Protokoll des Knotens, bevor Sie es erneut versuchen.</translation>
        </message>
        <message>
            <source>The answer could not be read</source>
            <translation>Die Antwort war nicht lesbar</translation>
        </message>
        <message>
            <source>It was discarded; nothing shown here comes from it.</source>
            <translation>Sie wurde verworfen; nichts, was hier steht, stammt aus ihr.</translation>
        </message>
        <message>
            <source>Check that the address is that of a node, and its version; save the details for a report.</source>
            <translation>Prüfen Sie, ob die Adresse die eines Knotens ist, und welche Version er hat; speichern Sie die Einzelheiten für eine Fehlermeldung.</translation>
        </message>
        <message>
            <source>This can't be used</source>
            <translation>Das ist nicht verwendbar</translation>
        </message>
        <message>
            <source>Correct it and try again.</source>
            <translation>Berichtigen Sie es und versuchen Sie es erneut.</translation>
        </message>
        <message>
            <source>Not done, to keep the cluster safe</source>
            <translation>Zum Schutz des Clusters nicht ausgeführt</translation>
        </message>
        <message>
            <source>Nothing was sent.</source>
            <translation>Nichts wurde gesendet.</translation>
        </message>
        <message>
            <source>Solve that first, then try again.</source>
            <translation>Lösen Sie zuerst das und versuchen Sie es dann erneut.</translation>
        </message>
        <message>
            <source>A file could not be read or written</source>
            <translation>Eine Datei ließ sich nicht lesen oder schreiben</translation>
        </message>
        <message>
            <source>The cluster is not affected.</source>
            <translation>Der Cluster ist davon nicht berührt.</translation>
        </message>
        <message>
            <source>Check free space and rights on this computer.</source>
            <translation>Prüfen Sie den freien Platz und die Rechte auf diesem Rechner.</translation>
        </message>
        <message>
            <source>Internal error in Quorate</source>
            <translation>Quorate hat einen Fehler gemacht</translation>
        </message>
        <message>
            <source>Nothing more is sent to the cluster until its state is clear.</source>
            <translation>Es wird nichts mehr an den Cluster gesendet, bis sein Zustand klar ist.</translation>
        </message>
        <message>
            <source>Save the details for a report, and start Quorate again.</source>
            <translation>Speichern Sie die Einzelheiten für eine Fehlermeldung und starten Sie Quorate neu.</translation>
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
            <source>While: %1</source>
            <translation>Während: %1</translation>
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
            <source>The login was cancelled</source>
            <translation>Die Anmeldung wurde abgebrochen</translation>
        </message>
        <message>
            <source>This package can't be used</source>
            <translation>Dieses Paket ist nicht verwendbar</translation>
        </message>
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
            <source> UTC</source>
            <translation> UTC</translation>
        </message>
        <message>
            <source>%1 left</source>
            <translation>noch %1</translation>
        </message>
        <message>
            <source>Course of the run</source>
            <translation>Verlauf des Laufs</translation>
        </message>
        <message>
            <source>%1 %2, %3 to %4</source>
            <translation>%1 %2, %3 bis %4</translation>
        </message>
        <message>
            <source>nothing planned</source>
            <translation>nichts geplant</translation>
        </message>
        <message>
            <source>Voters ready, seen: %1.</source>
            <translation>Stimmberechtigte bereit, gesehen: %1.</translation>
        </message>
        <message>
            <source>Nodes ready, observed: %1.</source>
            <translation>Bereite Knoten, beobachtet: %1.</translation>
        </message>
        <message>
            <source>Forecast: %1.</source>
            <translation>Vorhersage: %1.</translation>
        </message>
        <message>
            <source>%1 to %2</source>
            <translation>%1 bis %2</translation>
        </message>
        <message>
            <source>planned</source>
            <translation>geplant</translation>
        </message>
        <message>
            <source>waits for you</source>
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
            <source>voters ready</source>
            <translation>Stimmberechtigte bereit</translation>
        </message>
        <message>
            <source>nodes ready</source>
            <translation>Knoten bereit</translation>
        </message>
        <message>
            <source>solid: seen</source>
            <translation>durchgezogen: gesehen</translation>
        </message>
        <message>
            <source>dashed: forecast</source>
            <translation>gestrichelt: Vorhersage</translation>
        </message>
        <message>
            <source>gap: not known</source>
            <translation>Lücke: nicht bekannt</translation>
        </message>
        <message>
            <source>now %1</source>
            <translation>jetzt %1</translation>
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
            <source>%1 and %2 do not hear each other.</source>
            <translation>%1 und %2 hören einander nicht.</translation>
        </message>
        <message>
            <source>Quorum: %1, %2</source>
            <translation>Quorum: %1, %2</translation>
        </message>
        <message>
            <source>Voters ready over time</source>
            <translation>Bereite Stimmberechtigte im Zeitverlauf</translation>
        </message>
        <message>
            <source>Nodes ready over time</source>
            <translation>Bereite Knoten im Verlauf</translation>
        </message>
        <message>
            <source>Voters ready of %1, majority %2.</source>
            <translation>Bereite von %1 Stimmberechtigten, Mehrheit %2.</translation>
        </message>
        <message>
            <source>Ready nodes out of %1, with %2 needed.</source>
            <translation>Bereite Knoten von %1; nötig sind %2.</translation>
        </message>
        <message>
            <source>Seen: %1.</source>
            <translation>Gesehen: %1.</translation>
        </message>
        <message>
            <source>Details</source>
            <translation>Einzelheiten</translation>
        </message>
        <message>
            <source>Copy</source>
            <translation>Kopieren</translation>
        </message>
        <message>
            <source>Type %1 to confirm:</source>
            <translation>Zur Bestätigung %1 eingeben:</translation>
        </message>
        <message>
            <source>Several files were named, so none was opened</source>
            <translation>Es wurden mehrere Dateien angegeben, deshalb wurde keine geöffnet</translation>
        </message>
        <message>
            <source>Choose one file at a time</source>
            <translation>Wählen Sie jeweils nur eine Datei</translation>
        </message>
        <message>
            <source>Filter</source>
            <translation>Filter</translation>
        </message>
        <message>
            <source>Copy as CSV</source>
            <translation>Als CSV kopieren</translation>
        </message>
        <message>
            <source>Fit column widths</source>
            <translation>Spaltenbreiten anpassen</translation>
        </message>
        <message>
            <source>good</source>
            <translation>gut</translation>
        </message>
        <message>
            <source>healthy</source>
            <translation>gesund</translation>
        </message>
        <message>
            <source>warning</source>
            <translation>Warnung</translation>
        </message>
        <message>
            <source>obligation</source>
            <translation>zurückzunehmen</translation>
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
        <message>
            <source>No events yet.</source>
            <translation>Noch keine Ereignisse.</translation>
        </message>
        <message>
            <source>Cancel %1</source>
            <translation>%1 abbrechen</translation>
        </message>
    </context>
    <context>
        <name>ui/connect</name>
        <message>
            <source>User</source>
            <translation>Benutzer</translation>
        </message>
        <message>
            <source>Clusters that the file opens</source>
            <translation>Cluster, die die Datei öffnet</translation>
        </message>
        <message>
            <source>Namespace of the maintenance lease</source>
            <translation>Namespace der Wartungssperre</translation>
        </message>
        <message>
            <source>A lease there keeps two people from changing the cluster at once. All consoles of one cluster must use the same namespace.</source>
            <translation>Eine Sperre dort verhindert, dass zwei Personen den Cluster gleichzeitig ändern. Alle Konsolen eines Clusters müssen denselben Namespace verwenden.</translation>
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
            <source>Issued to</source>
            <translation>Ausgestellt für</translation>
        </message>
        <message>
            <source>For</source>
            <translation>Für</translation>
        </message>
        <message>
            <source>Commands</source>
            <translation>Befehle</translation>
        </message>
        <message>
            <source>I have reviewed these commands</source>
            <translation>Ich habe diese Befehle geprüft</translation>
        </message>
        <message>
            <source>The definition in %1 is new or has changed. Its commands run as root, and none runs until you accept them.</source>
            <translation>Die Definition in %1 ist neu oder wurde geändert. Ihre Befehle laufen als root, und keiner läuft, bevor Sie sie akzeptieren.</translation>
        </message>
        <message>
            <source>The definition in %1 is new or has changed. None of its commands runs until you accept them.</source>
            <translation>Die Definition in %1 ist neu oder wurde geändert. Keiner ihrer Befehle läuft, bevor Sie sie akzeptieren.</translation>
        </message>
        <message>
            <source>Not every host answered.</source>
            <translation>Nicht jeder Host hat geantwortet.</translation>
        </message>
        <message>
            <source>Connected, but no cluster was found there</source>
            <translation>Verbunden, aber dort wurde kein Cluster gefunden</translation>
        </message>
        <message>
            <source>Connect a cluster</source>
            <translation>Cluster verbinden</translation>
        </message>
        <message>
            <source>Test the hosts</source>
            <translation>Hosts testen</translation>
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
            <source>Choose a file…</source>
            <translation>Datei auswählen…</translation>
        </message>
        <message>
            <source>A cluster file names the nodes and the authority that signs their certificates; it never holds a password. %1 With an address alone Quorate asks that node who its peers are, and shows you its certificate first. A file can also be dropped here.</source>
            <translation>Eine Clusterdatei nennt die Knoten und die Zertifizierungsstelle, die deren Zertifikate signiert; ein Passwort enthält sie nie. %1 Hat Quorate nur eine Adresse, fragt es diesen Knoten nach den anderen und zeigt Ihnen zuerst sein Zertifikat. Sie können eine Datei auch hierher ziehen.</translation>
        </message>
        <message>
            <source>Hosts over SSH…</source>
            <translation>Hosts über SSH…</translation>
        </message>
        <message>
            <source>For MSS, Key Manager, CipherTrust, Connect Secure, etcd and others. Quorate uses your own SSH client, keys and known hosts.</source>
            <translation>Für MSS, Key Manager, CipherTrust, Connect Secure, etcd und andere. Quorate verwendet Ihren eigenen SSH-Client, Ihre Schlüssel und Ihre bekannten Hosts.</translation>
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
            <source>Asking the nodes</source>
            <translation>Die Knoten werden gefragt</translation>
        </message>
        <message>
            <source>Keep it in this system's keychain</source>
            <translation>Im Schlüsselbund dieses Systems aufbewahren</translation>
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
            <source>In production, a restart or shutdown outside an upgrade needs the node's name typed in. Until you choose, the cluster counts as production. You can change this in the Cluster menu.</source>
            <translation>In der Produktion muss für einen Neustart oder das Herunterfahren außerhalb eines Upgrades der Name des Knotens eingegeben werden. Solange Sie nichts wählen, gilt der Cluster als Produktion. Sie können das im Menü „Cluster“ ändern.</translation>
        </message>
        <message>
            <source>Say it later</source>
            <translation>Später angeben</translation>
        </message>
        <message>
            <source>Which cluster?</source>
            <translation>Welcher Cluster?</translation>
        </message>
        <message>
            <source>Connect</source>
            <translation>Verbinden</translation>
        </message>
        <message>
            <source>Asking the nodes of %1</source>
            <translation>Die Knoten von %1 werden gefragt</translation>
        </message>
        <message>
            <source>Open this cluster?</source>
            <translation>Diesen Cluster öffnen?</translation>
        </message>
        <message>
            <source>Cannot reconnect to %1</source>
            <translation>Die Verbindung zu %1 lässt sich nicht wiederherstellen</translation>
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
            <source>Connected. What is %1 for?</source>
            <translation>Verbunden. Wofür ist %1 da?</translation>
        </message>
        <message>
            <source>Go on</source>
            <translation>Weiter</translation>
        </message>
        <message>
            <source>Hosts over SSH</source>
            <translation>Hosts über SSH</translation>
        </message>
        <message>
            <source>Allow the commands of %1 to run on your hosts?</source>
            <translation>Dürfen die Befehle von %1 auf Ihren Hosts laufen?</translation>
        </message>
        <message>
            <source>Accept and continue</source>
            <translation>Akzeptieren und weiter</translation>
        </message>
        <message>
            <source>The cluster's administrator has confirmed these fingerprints</source>
            <translation>Die Verwaltung des Clusters hat diese Fingerabdrücke bestätigt</translation>
        </message>
        <message>
            <source>I compared the fingerprint with the one that the node's console shows</source>
            <translation>Ich habe den Fingerabdruck mit dem verglichen, den die Konsole des Knotens zeigt</translation>
        </message>
        <message>
            <source>The authorities this file trusts have changed. Is that expected? Nothing has been sent.</source>
            <translation>Diese Datei vertraut anderen Zertifizierungsstellen als bisher. Ist das richtig? Es wurde nichts gesendet.</translation>
        </message>
        <message>
            <source>This is not the certificate that was trusted before. Was it renewed? Nothing has been sent.</source>
            <translation>Das ist nicht das Zertifikat, dem bisher vertraut wurde. Wurde es erneuert? Es wurde nichts gesendet.</translation>
        </message>
        <message>
            <source>Do you know this certificate? Nothing has been sent yet.</source>
            <translation>Kennen Sie dieses Zertifikat? Es wurde noch nichts gesendet.</translation>
        </message>
        <message>
            <source>Trust it from now on</source>
            <translation>Ab jetzt vertrauen</translation>
        </message>
        <message>
            <source>Testing…</source>
            <translation>Test läuft…</translation>
        </message>
        <message>
            <source>version %1</source>
            <translation>Version %1</translation>
        </message>
        <message>
            <source>%1, answer %2, status %3:</source>
            <translation>%1, Antwort %2, Status %3:</translation>
        </message>
        <message>
            <source>%1, answer %2:</source>
            <translation>%1, Antwort %2:</translation>
        </message>
        <message>
            <source>%1, result of jq:</source>
            <translation>%1, Ergebnis von jq:</translation>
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
            <source>Every host of the cluster: host, user@host or host:port</source>
            <translation>Alle Hosts des Clusters: Host, Benutzer@Host oder Host:Port</translation>
        </message>
        <message>
            <source>Cluster name</source>
            <translation>Name des Clusters</translation>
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
            <source>Optional; replaces your own</source>
            <translation>Optional; ersetzt Ihre eigene</translation>
        </message>
        <message>
            <source>Choose an SSH configuration</source>
            <translation>SSH-Konfiguration wählen</translation>
        </message>
        <message>
            <source>Show the raw answers</source>
            <translation>Rohantworten anzeigen</translation>
        </message>
        <message>
            <source>Raw answers</source>
            <translation>Rohantworten</translation>
        </message>
        <message>
            <source>User of the product's API</source>
            <translation>Benutzer der Produkt-API</translation>
        </message>
        <message>
            <source>CA that signed the hosts' HTTPS certificates</source>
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
            <source>Saved in the keychain; if empty, you are asked when it is needed</source>
            <translation>Wird im Schlüsselbund gespeichert; wenn leer, werden Sie bei Bedarf gefragt</translation>
        </message>
        <message>
            <source>%1 (invalid definition)</source>
            <translation>%1 (ungültige Definition)</translation>
        </message>
        <message>
            <source>This definition was tested only against stand-ins, never against the product itself. Test the hosts first, and compare the result with the product's own console. The cluster starts read-only; you can allow changes in the Cluster menu.</source>
            <translation>Diese Definition wurde nur mit Nachbildungen getestet, nie mit dem Produkt selbst. Testen Sie zuerst die Hosts, und vergleichen Sie das Ergebnis mit der Konsole des Produkts. Der Cluster ist zunächst schreibgeschützt; Änderungen können Sie im Menü „Cluster“ erlauben.</translation>
        </message>
        <message>
            <source>A secret is needed to continue</source>
            <translation>Zum Fortfahren wird ein Geheimnis benötigt</translation>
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
            <source>Continue only if this fingerprint matches the one on the host's own console.</source>
            <translation>Fahren Sie nur fort, wenn dieser Fingerabdruck mit dem auf der Konsole des Hosts übereinstimmt.</translation>
        </message>
        <message>
            <source>Do not connect</source>
            <translation>Nicht verbinden</translation>
        </message>
        <message>
            <source>The last answer was rejected. Try again.</source>
            <translation>Die letzte Antwort wurde abgelehnt. Versuchen Sie es erneut.</translation>
        </message>
        <message>
            <source>Repeat it:</source>
            <translation>Wiederholen:</translation>
        </message>
        <message>
            <source>Quorate keeps it in memory until you quit, and never saves it.</source>
            <translation>Quorate behält es bis zum Beenden im Arbeitsspeicher und speichert es nie.</translation>
        </message>
        <message>
            <source>Continue</source>
            <translation>Fortfahren</translation>
        </message>
    </context>
    <context>
        <name>ui/home</name>
        <message>
            <source>What happened, by cluster</source>
            <translation>Was geschah, nach Cluster</translation>
        </message>
        <message>
            <source>nothing</source>
            <translation>nichts</translation>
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
            <source>%1 days ago</source>
            <translation>vor %1 Tagen</translation>
        </message>
        <message>
            <source>No certificate of this cluster was seen</source>
            <translation>Von diesem Cluster wurde kein Zertifikat gesehen</translation>
        </message>
        <message>
            <source>Nobody has looked at the certificates yet</source>
            <translation>Die Zertifikate wurden noch nicht angesehen</translation>
        </message>
        <message>
            <source>today</source>
            <translation>heute</translation>
        </message>
        <message>
            <source>No backup of this cluster is known here</source>
            <translation>Von diesem Cluster ist hier keine Sicherung bekannt</translation>
        </message>
        <message>
            <source>never</source>
            <translation>nie</translation>
        </message>
        <message>
            <source>single node, ready</source>
            <translation>einzelner Knoten, bereit</translation>
        </message>
        <message>
            <source>one may fail</source>
            <translation>einer darf ausfallen</translation>
        </message>
        <message>
            <source>%1 may fail</source>
            <translation>%1 dürfen ausfallen</translation>
        </message>
        <message>
            <source>no spare</source>
            <translation>kein Spielraum</translation>
        </message>
        <message>
            <source>majority lost</source>
            <translation>Mehrheit verloren</translation>
        </message>
        <message>
            <source>rule broken</source>
            <translation>Regel verletzt</translation>
        </message>
        <message>
            <source>being asked</source>
            <translation>wird gefragt</translation>
        </message>
        <message>
            <source>certificate not trusted</source>
            <translation>Zertifikat nicht vertraut</translation>
        </message>
        <message>
            <source>can't be reached</source>
            <translation>nicht erreichbar</translation>
        </message>
        <message>
            <source>last: %1</source>
            <translation>zuletzt: %1</translation>
        </message>
        <message>
            <source>step %2 of %3, %1</source>
            <translation>Schritt %2 von %3, %1</translation>
        </message>
        <message>
            <source>One cluster violates an availability rule.</source>
            <translation>Ein Cluster verletzt eine Verfügbarkeitsregel.</translation>
        </message>
        <message>
            <source>%1 clusters violate an availability rule.</source>
            <translation>%1 Cluster verletzen eine Verfügbarkeitsregel.</translation>
        </message>
        <message>
            <source>All availability rules hold.</source>
            <translation>Alle Verfügbarkeitsregeln sind erfüllt.</translation>
        </message>
        <message>
            <source>The state of one cluster is unknown.</source>
            <translation>Der Zustand eines Clusters ist unbekannt.</translation>
        </message>
        <message>
            <source>The state of %1 clusters is unknown.</source>
            <translation>Der Zustand von %1 Clustern ist unbekannt.</translation>
        </message>
        <message>
            <source>Certificates end</source>
            <translation>Zertifikate enden</translation>
        </message>
        <message>
            <source>Last backup</source>
            <translation>Letzte Sicherung</translation>
        </message>
        <message>
            <source>Nothing is waiting for you.</source>
            <translation>Nichts wartet auf Sie.</translation>
        </message>
        <message>
            <source>Nothing needs you.</source>
            <translation>Nichts wartet auf Sie.</translation>
        </message>
        <message>
            <source>One thing needs you.</source>
            <translation>Eine Sache wartet auf Sie.</translation>
        </message>
        <message>
            <source>%1 things need you.</source>
            <translation>%1 Dinge warten auf Sie.</translation>
        </message>
        <message>
            <source>One cluster has lost its majority.</source>
            <translation>Ein Cluster hat seine Mehrheit verloren.</translation>
        </message>
        <message>
            <source>%1 clusters have lost their majority.</source>
            <translation>%1 Cluster haben ihre Mehrheit verloren.</translation>
        </message>
        <message>
            <source>The state of one cluster is not known; no other has lost its majority.</source>
            <translation>Der Zustand eines Clusters ist nicht bekannt; kein anderer hat seine Mehrheit verloren.</translation>
        </message>
        <message>
            <source>The state of %1 clusters is not known; no other has lost its majority.</source>
            <translation>Der Zustand von %1 Clustern ist nicht bekannt; kein anderer hat seine Mehrheit verloren.</translation>
        </message>
        <message>
            <source>No cluster has lost its majority.</source>
            <translation>Kein Cluster hat seine Mehrheit verloren.</translation>
        </message>
        <message>
            <source>One cluster is at risk.</source>
            <translation>Ein Cluster ist gefährdet.</translation>
        </message>
        <message>
            <source>%1 clusters are at risk.</source>
            <translation>%1 Cluster sind gefährdet.</translation>
        </message>
        <message>
            <source>oldest answer %1</source>
            <translation>älteste Antwort %1</translation>
        </message>
        <message>
            <source> (began after %1, while Quorate was not watching)</source>
            <translation> (begann nach %1, während Quorate nicht beobachtete)</translation>
        </message>
        <message>
            <source>Needs you</source>
            <translation>Wartet auf Sie</translation>
        </message>
        <message>
            <source>Clusters</source>
            <translation>Cluster</translation>
        </message>
        <message>
            <source>What happened, last 24 h</source>
            <translation>Was geschah, letzte 24 h</translation>
        </message>
        <message>
            <source>Which events to show</source>
            <translation>Was davon gezeigt wird</translation>
        </message>
        <message>
            <source>Planned</source>
            <translation>Geplant</translation>
        </message>
        <message>
            <source>Not planned</source>
            <translation>Nicht geplant</translation>
        </message>
        <message>
            <source>Everything</source>
            <translation>Alles</translation>
        </message>
        <message>
            <source>Nothing of this kind happened while Quorate was watching.</source>
            <translation>Nichts dergleichen geschah, während Quorate beobachtete.</translation>
        </message>
        <message>
            <source>%1 clusters</source>
            <translation>%1 Cluster</translation>
        </message>
        <message>
            <source>%1 nodes</source>
            <translation>%1 Knoten</translation>
        </message>
        <message>
            <source>since %1</source>
            <translation>seit %1</translation>
        </message>
        <message>
            <source>since %1, %2</source>
            <translation>seit %1, %2</translation>
        </message>
        <message>
            <source>Welcome to Quorate</source>
            <translation>Willkommen bei Quorate</translation>
        </message>
        <message>
            <source>It shows how many nodes of a cluster may fail, and upgrades them one by one without losing the majority. No cluster is known here yet.</source>
            <translation>Quorate zeigt, wie viele Knoten eines Clusters ausfallen dürfen, und aktualisiert sie nacheinander, ohne die Mehrheit zu verlieren. Noch ist hier kein Cluster bekannt.</translation>
        </message>
        <message>
            <source>Connect a cluster…</source>
            <translation>Cluster verbinden…</translation>
        </message>
        <message>
            <source>By its hosts over SSH, by the address of a node, or by its file.</source>
            <translation>Über seine Hosts per SSH, die Adresse eines Knotens oder seine Datei.</translation>
        </message>
        <message>
            <source>Open a file…</source>
            <translation>Datei öffnen…</translation>
        </message>
        <message>
            <source>A cluster file or a kubeconfig. It can also be dropped on this window.</source>
            <translation>Eine Clusterdatei oder eine kubeconfig. Sie lässt sich auch auf dieses Fenster ziehen.</translation>
        </message>
        <message>
            <source>Start a practice cluster</source>
            <translation>Übungscluster starten</translation>
        </message>
        <message>
            <source>Three nodes on this computer, to try everything without risk.</source>
            <translation>Drei Knoten auf diesem Rechner, um alles ohne Risiko auszuprobieren.</translation>
        </message>
        <message>
            <source>Read the guide</source>
            <translation>Handbuch lesen</translation>
        </message>
        <message>
            <source>F1 opens it at any time.</source>
            <translation>F1 öffnet es jederzeit.</translation>
        </message>
    </context>
    <context>
        <name>ui/metering</name>
        <message>
            <source>not kept</source>
            <translation>nicht behalten</translation>
        </message>
        <message>
            <source>start time</source>
            <translation>Anfangszeit</translation>
        </message>
        <message>
            <source>end time</source>
            <translation>Endzeit</translation>
        </message>
        <message>
            <source>time of day of the start</source>
            <translation>Uhrzeit des Beginns</translation>
        </message>
        <message>
            <source>time of day of the end</source>
            <translation>Uhrzeit des Endes</translation>
        </message>
        <message>
            <source>duration</source>
            <translation>Dauer</translation>
        </message>
        <message>
            <source>time of an event or denial</source>
            <translation>Zeit eines Ereignisses oder einer Ablehnung</translation>
        </message>
        <message>
            <source>kind of event</source>
            <translation>Art des Ereignisses</translation>
        </message>
        <message>
            <source>number of licences</source>
            <translation>Anzahl der Lizenzen</translation>
        </message>
        <message>
            <source>user</source>
            <translation>Benutzer</translation>
        </message>
        <message>
            <source>machine</source>
            <translation>Rechner</translation>
        </message>
        <message>
            <source>address</source>
            <translation>Adresse</translation>
        </message>
        <message>
            <source>host</source>
            <translation>Host</translation>
        </message>
        <message>
            <source>product</source>
            <translation>Produkt</translation>
        </message>
        <message>
            <source>version</source>
            <translation>Version</translation>
        </message>
        <message>
            <source>pool</source>
            <translation>Pool</translation>
        </message>
        <message>
            <source>reason of a denial</source>
            <translation>Grund einer Abweisung</translation>
        </message>
        <message>
            <source>Machine</source>
            <translation>Rechner</translation>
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
            <source>Pool</source>
            <translation>Pool</translation>
        </message>
        <message>
            <source>Start time</source>
            <translation>Anfangszeit</translation>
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
            <source>Which column has what?</source>
            <translation>Welche Spalte enthält was?</translation>
        </message>
        <message>
            <source>%1 does not say it clearly. Your answer is kept for all files with the same columns.</source>
            <translation>%1 sagt es nicht klar. Ihre Antwort gilt für alle Dateien mit denselben Spalten.</translation>
        </message>
        <message>
            <source>Import</source>
            <translation>Importieren</translation>
        </message>
        <message>
            <source>Dates</source>
            <translation>Daten</translation>
        </message>
        <message>
            <source>detect from the file</source>
            <translation>wie sie es zeigen</translation>
        </message>
        <message>
            <source>day first</source>
            <translation>Tag zuerst</translation>
        </message>
        <message>
            <source>month first</source>
            <translation>Monat zuerst</translation>
        </message>
        <message>
            <source>year first</source>
            <translation>Jahr zuerst</translation>
        </message>
        <message>
            <source>an attribute of its own</source>
            <translation>ein eigenes Merkmal</translation>
        </message>
        <message>
            <source>The first rows as they will be read</source>
            <translation>Die ersten Zeilen, wie sie gelesen werden</translation>
        </message>
        <message>
            <source>No row can be read like this.</source>
            <translation>So ist keine Zeile lesbar.</translation>
        </message>
        <message>
            <source>Sessions need a start and an end, or a duration.</source>
            <translation>Sitzungen brauchen einen Anfang und ein Ende oder eine Dauer.</translation>
        </message>
        <message>
            <source>Choose the columns with the start and the end of sessions.</source>
            <translation>Wählen Sie die Spalten mit Anfang und Ende der Sitzungen.</translation>
        </message>
        <message>
            <source>%1. Choose how dates are written.</source>
            <translation>%1. Wählen Sie, wie Daten geschrieben sind.</translation>
        </message>
        <message>
            <source>Of the first %1 rows %2 cannot be read.</source>
            <translation>Von den ersten %1 Zeilen sind %2 nicht lesbar.</translation>
        </message>
        <message>
            <source>Line %1: %2.</source>
            <translation>Zeile %1: %2.</translation>
        </message>
        <message>
            <source>The table has more than a million rows</source>
            <translation>Die Tabelle hat mehr als eine Million Zeilen</translation>
        </message>
        <message>
            <source>Choose a shorter time, or export it with quoratectl meter</source>
            <translation>Wählen Sie einen kürzeren Zeitraum, oder exportieren Sie mit quoratectl meter</translation>
        </message>
        <message>
            <source>Written to %1</source>
            <translation>Nach %1 geschrieben</translation>
        </message>
        <message>
            <source>%1 added</source>
            <translation>%1 hinzugefügt</translation>
        </message>
        <message>
            <source>%1 known already</source>
            <translation>%1 schon bekannt</translation>
        </message>
        <message>
            <source>%1 ended since</source>
            <translation>%1 seitdem beendet</translation>
        </message>
        <message>
            <source>%1 not readable</source>
            <translation>%1 nicht lesbar</translation>
        </message>
        <message>
            <source>%1 left out, because they are older than what is kept</source>
            <translation>%1 ausgelassen, weil sie älter sind als das, was aufgehoben wird</translation>
        </message>
        <message>
            <source>In line %1: %2</source>
            <translation>In Zeile %1: %2</translation>
        </message>
        <message>
            <source>When it is used</source>
            <translation>Wann genutzt wird</translation>
        </message>
        <message>
            <source>All clusters; in use now: only %1</source>
            <translation>Alle Cluster; jetzt in Gebrauch: nur %1</translation>
        </message>
        <message>
            <source>Reading the usage data…</source>
            <translation>Die Nutzungsdaten werden gelesen…</translation>
        </message>
        <message>
            <source>The usage data cannot be read.</source>
            <translation>Die Nutzungsdaten können nicht gelesen werden.</translation>
        </message>
        <message>
            <source>No usage is known yet.</source>
            <translation>Noch ist keine Nutzung bekannt.</translation>
        </message>
        <message>
            <source>Import data from other programs: CSV, TSV or Excel files, FlexNet logs, or lmstat output.</source>
            <translation>Daten aus anderen Programmen importieren: CSV-, TSV- oder Excel-Dateien, FlexNet-Protokolle oder Ausgaben von lmstat.</translation>
        </message>
        <message>
            <source>Import…</source>
            <translation>Importieren…</translation>
        </message>
        <message>
            <source>available %1</source>
            <translation>verfügbar %1</translation>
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
            <source>How are the dates written?</source>
            <translation>Wie sind die Daten geschrieben?</translation>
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
            <source>The log has no dates</source>
            <translation>Das Protokoll enthält kein Datum</translation>
        </message>
        <message>
            <source>Date of its first line (YYYY-MM-DD)</source>
            <translation>Datum der ersten Zeile (JJJJ-MM-TT)</translation>
        </message>
        <message>
            <source>Enter a date such as 2024-03-15.</source>
            <translation>Geben Sie ein Datum wie 2024-03-15 ein.</translation>
        </message>
        <message>
            <source>Peak in use at once</source>
            <translation>Höchste gleichzeitige Nutzung</translation>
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
            <source>There are no data for this time.</source>
            <translation>Für diese Zeit gibt es keine Daten.</translation>
        </message>
        <message>
            <source>From %1 to %2.</source>
            <translation>Von %1 bis %2.</translation>
        </message>
        <message>
            <source>Highest: %1.</source>
            <translation>Höchstwert: %1.</translation>
        </message>
        <message>
            <source>All %1 licences were in use in %2 of %3 steps.</source>
            <translation>In %2 von %3 Abschnitten waren alle %1 Lizenzen in Gebrauch.</translation>
        </message>
        <message>
            <source>No data from %1 to %2.</source>
            <translation>Keine Daten von %1 bis %2.</translation>
        </message>
        <message>
            <source>Licences of %1</source>
            <translation>Lizenzen von %1</translation>
        </message>
        <message>
            <source>Set</source>
            <translation>Festlegen</translation>
        </message>
        <message>
            <source>Licences from now on</source>
            <translation>Lizenzen ab jetzt</translation>
        </message>
        <message>
            <source>Licences, also in the past</source>
            <translation>Lizenzen, auch rückwirkend</translation>
        </message>
        <message>
            <source>Type</source>
            <translation>Art</translation>
        </message>
        <message>
            <source>Number</source>
            <translation>Nummer</translation>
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
            <translation>Das sagt der Cluster</translation>
        </message>
        <message>
            <source>Enter a whole number, 1 or more.</source>
            <translation>Geben Sie eine ganze Zahl ab 1 ein.</translation>
        </message>
        <message>
            <source>The peak was %1; nearly full starts at %2.</source>
            <translation>Die Spitze war %1; fast voll ist ab %2.</translation>
        </message>
        <message>
            <source>Nobody would have been refused in the time that is shown.</source>
            <translation>In der gezeigten Zeit wäre niemand abgewiesen worden.</translation>
        </message>
        <message>
            <source>%1 would have been refused, on %2 days of the time that is shown.</source>
            <translation>%1 wären abgewiesen worden, an %2 Tagen der gezeigten Zeit.</translation>
        </message>
        <message>
            <source>in use</source>
            <translation>in Gebrauch</translation>
        </message>
        <message>
            <source>%1 (%2 licences)</source>
            <translation>%1 (%2 Lizenzen)</translation>
        </message>
        <message>
            <source>Since</source>
            <translation>Seit</translation>
        </message>
        <message>
            <source>Lasted</source>
            <translation>Dauerte</translation>
        </message>
        <message>
            <source>Filter sessions by user, machine, product …</source>
            <translation>Sitzungen nach Benutzer, Rechner, Produkt … filtern</translation>
        </message>
        <message>
            <source>Sessions</source>
            <translation>Sitzungen</translation>
        </message>
        <message>
            <source>Leave the password out and put it into ~/.pgpass.</source>
            <translation>Lassen Sie das Passwort weg und tragen Sie es in ~/.pgpass ein.</translation>
        </message>
        <message>
            <source>Write it like postgresql://user@host/database</source>
            <translation>Schreiben Sie sie wie postgresql://user@host/database</translation>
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
            <source>CSV</source>
            <translation>CSV</translation>
        </message>
        <message>
            <source>PDF</source>
            <translation>PDF</translation>
        </message>
        <message>
            <source>Counted back from the end of the data. Time zone: %1</source>
            <translation>Vom Ende der Daten zurückgerechnet. Zeitzone: %1</translation>
        </message>
        <message>
            <source>All pools</source>
            <translation>Alle Pools</translation>
        </message>
        <message>
            <source>%1 sessions</source>
            <translation>%1 Sitzungen</translation>
        </message>
        <message>
            <source>Month</source>
            <translation>Monat</translation>
        </message>
        <message>
            <source>Other dates…</source>
            <translation>Anderer Zeitraum…</translation>
        </message>
        <message>
            <source>Choose the dates</source>
            <translation>Zeitraum wählen</translation>
        </message>
        <message>
            <source>First day</source>
            <translation>Erster Tag</translation>
        </message>
        <message>
            <source>Last day included</source>
            <translation>Letzter Tag, einschließlich</translation>
        </message>
        <message>
            <source>Show</source>
            <translation>Anzeigen</translation>
        </message>
        <message>
            <source>Write the dates like 2026-03-31.</source>
            <translation>Schreiben Sie das Datum so: 2026-03-31.</translation>
        </message>
        <message>
            <source>The last day is before the first.</source>
            <translation>Der letzte Tag liegt vor dem ersten.</translation>
        </message>
        <message>
            <source>Clear the filters</source>
            <translation>Filter zurücksetzen</translation>
        </message>
        <message>
            <source>All</source>
            <translation>Alle</translation>
        </message>
        <message>
            <source>Other…</source>
            <translation>Anderer…</translation>
        </message>
        <message>
            <source>Filter by %1</source>
            <translation>Nach %1 filtern</translation>
        </message>
        <message>
            <source>The whole name</source>
            <translation>Der ganze Name</translation>
        </message>
        <message>
            <source>Save as report…</source>
            <translation>Als Bericht speichern…</translation>
        </message>
        <message>
            <source>With more or fewer licences…</source>
            <translation>Mit mehr oder weniger Lizenzen…</translation>
        </message>
        <message>
            <source>Shared database…</source>
            <translation>Gemeinsame Datenbank…</translation>
        </message>
        <message>
            <source>Delete a saved report</source>
            <translation>Gespeicherten Bericht löschen</translation>
        </message>
        <message>
            <source>Show codes instead of names</source>
            <translation>Kürzel statt Namen zeigen</translation>
        </message>
        <message>
            <source>Keep single sessions</source>
            <translation>Einzelne Sitzungen aufheben</translation>
        </message>
        <message>
            <source>for ever</source>
            <translation>für immer</translation>
        </message>
        <message>
            <source>for %1 days</source>
            <translation>%1 Tage lang</translation>
        </message>
        <message>
            <source>Keep single sessions for %1 days</source>
            <translation>Einzelne Sitzungen %1 Tage lang aufheben</translation>
        </message>
        <message>
            <source>Delete older ones</source>
            <translation>Ältere löschen</translation>
        </message>
        <message>
            <source>Now and in future, older data is reduced to hourly sums: peak, hours of use and denials for each pool and product. Sessions, denials and their user names are deleted. This cannot be undone.</source>
            <translation>Von allem, was älter ist, bleiben jetzt und künftig nur Summen für jede Stunde: Spitze, Nutzungsstunden und Abweisungen je Pool und Produkt. Sitzungen, Abweisungen und die Namen ihrer Benutzer werden gelöscht. Das lässt sich nicht rückgängig machen.</translation>
        </message>
        <message>
            <source>Save as report</source>
            <translation>Als Bericht speichern</translation>
        </message>
        <message>
            <source>Save</source>
            <translation>Speichern</translation>
        </message>
        <message>
            <source>With more or fewer licences</source>
            <translation>Mit mehr oder weniger Lizenzen</translation>
        </message>
        <message>
            <source>%1: how many licences?</source>
            <translation>%1: Wie viele Lizenzen?</translation>
        </message>
        <message>
            <source>Work it out</source>
            <translation>Ausrechnen</translation>
        </message>
        <message>
            <source>Peaks</source>
            <translation>Spitzen</translation>
        </message>
        <message>
            <source>Turned away</source>
            <translation>Abgewiesen</translation>
        </message>
        <message>
            <source>Usage</source>
            <translation>Nutzung</translation>
        </message>
        <message>
            <source>Host connections</source>
            <translation>Verbindungen zu Hosts</translation>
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
            <source>Address (blank for this computer). Data is not moved.</source>
            <translation>Adresse, oder leer für diesen Computer. Daten werden nicht verschoben.</translation>
        </message>
        <message>
            <source>Use it</source>
            <translation>Verwenden</translation>
        </message>
        <message>
            <source>did not get in</source>
            <translation>kam nicht hinein</translation>
        </message>
        <message>
            <source>got in later</source>
            <translation>kam später hinein</translation>
        </message>
        <message>
            <source>not a denial</source>
            <translation>keine Abweisung</translation>
        </message>
        <message>
            <source>gave up at once</source>
            <translation>gab sofort auf</translation>
        </message>
        <message>
            <source>gave up after %1 tries</source>
            <translation>gab nach %1 Versuchen auf</translation>
        </message>
        <message>
            <source>%1 later</source>
            <translation>%1 später</translation>
        </message>
        <message>
            <source>got in at once</source>
            <translation>kam sofort hinein</translation>
        </message>
        <message>
            <source>exceeded</source>
            <translation>überschritten</translation>
        </message>
        <message>
            <source>full</source>
            <translation>voll</translation>
        </message>
        <message>
            <source>nearly full</source>
            <translation>fast voll</translation>
        </message>
        <message>
            <source>enough</source>
            <translation>genug</translation>
        </message>
        <message>
            <source>no use recorded</source>
            <translation>keine Nutzung erfasst</translation>
        </message>
        <message>
            <source>may be too small</source>
            <translation>möglicherweise zu klein</translation>
        </message>
        <message>
            <source>size not known</source>
            <translation>Größe nicht bekannt</translation>
        </message>
        <message>
            <source>%1 (%2 when fullest)</source>
            <translation>%1 (%2 bei höchster Auslastung)</translation>
        </message>
        <message>
            <source>no. %1</source>
            <translation>Nr. %1</translation>
        </message>
        <message>
            <source>Then</source>
            <translation>Danach</translation>
        </message>
        <message>
            <source>Peak</source>
            <translation>Spitze</translation>
        </message>
        <message>
            <source>From</source>
            <translation>Ab</translation>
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
            <source>Last sign of life</source>
            <translation>Letztes Lebenszeichen</translation>
        </message>
        <message>
            <source>A sign of life is due every ten minutes; six are missing. Most likely nobody is there, and the licence is held for nothing.</source>
            <translation>Alle zehn Minuten ist ein Lebenszeichen fällig; sechs fehlen. Wahrscheinlich ist niemand da, und die Lizenz wird umsonst gehalten.</translation>
        </message>
        <message>
            <source>Licences…</source>
            <translation>Lizenzen…</translation>
        </message>
        <message>
            <source>In use now</source>
            <translation>Jetzt in Gebrauch</translation>
        </message>
        <message>
            <source>Pools</source>
            <translation>Pools</translation>
        </message>
        <message>
            <source>The data holds no denials.</source>
            <translation>Die Daten enthalten keine Ablehnungen.</translation>
        </message>
        <message>
            <source>Denials come with licence logs and with files that have a reason.</source>
            <translation>Abweisungen kommen aus Lizenzprotokollen und aus Dateien, die einen Grund enthalten.</translation>
        </message>
        <message>
            <source>Nothing is in use right now.</source>
            <translation>Im Moment nutzt niemand etwas.</translation>
        </message>
        <message>
            <source>No session names its host.</source>
            <translation>Keine Sitzung nennt ihren Host.</translation>
        </message>
        <message>
            <source>This comes from clusters and files with a host column.</source>
            <translation>Cluster sagen es, und Dateien, die eine Spalte dafür haben.</translation>
        </message>
        <message>
            <source>Only the latest %1 are shown. The CSV file has all.</source>
            <translation>Nur die letzten %1 werden angezeigt. Die CSV-Datei enthält alle.</translation>
        </message>
        <message>
            <source>Only the first %1 of %2 rows are shown. The CSV file has all.</source>
            <translation>Nur die ersten %1 von %2 Zeilen werden angezeigt. Die CSV-Datei enthält alle.</translation>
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
            <source>Peak %1 of %2 licences on %3.</source>
            <translation>Spitze %1 von %2 Lizenzen am %3.</translation>
        </message>
        <message>
            <source>Peak %1 on %2.</source>
            <translation>Spitze %1 am %2.</translation>
        </message>
        <message>
            <source>Set the number of licences under Pools.</source>
            <translation>Legen Sie die Anzahl der Lizenzen unter „Pools“ fest.</translation>
        </message>
        <message>
            <source>Before %1 there are only sums for each hour; %2 sessions and %3 denials were deleted.</source>
            <translation>Vor dem %1 gibt es nur Summen für jede Stunde; %2 Sitzungen und %3 Abweisungen wurden gelöscht.</translation>
        </message>
        <message>
            <source>with %1 instead of %2 licences</source>
            <translation>mit %1 statt %2 Lizenzen</translation>
        </message>
        <message>
            <source>with %1 licences</source>
            <translation>mit %1 Lizenzen</translation>
        </message>
        <message>
            <source>%1: %2 denials on %3 days. In fact there were %4.</source>
            <translation>%1: %2 Abweisungen an %3 Tagen. Tatsächlich waren es %4.</translation>
        </message>
        <message>
            <source>Unknown for the time before %1.</source>
            <translation>Für die Zeit vor dem %1 lässt es sich nicht sagen.</translation>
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
            <source>Last day</source>
            <translation>Letzter Tag</translation>
        </message>
        <message>
            <source>Last year</source>
            <translation>Letztes Jahr</translation>
        </message>
        <message>
            <source>Last %1 days</source>
            <translation>Letzte %1 Tage</translation>
        </message>
        <message>
            <source>Peak in use at once, each hour</source>
            <translation>Höchste gleichzeitige Nutzung je Stunde</translation>
        </message>
        <message>
            <source>Peak in use at once, each day</source>
            <translation>Höchste gleichzeitige Nutzung je Tag</translation>
        </message>
        <message>
            <source>Peak in use at once, each week</source>
            <translation>Höchste gleichzeitige Nutzung je Woche</translation>
        </message>
        <message>
            <source>Peak in use at once, each %1 hours</source>
            <translation>Höchste gleichzeitige Nutzung je %1 Stunden</translation>
        </message>
        <message>
            <source>Nothing was in use.</source>
            <translation>Nichts war in Gebrauch.</translation>
        </message>
        <message>
            <source>Busiest: %1, %2:00 to %3:00.</source>
            <translation>Am meisten los: %1, %2:00 bis %3:00 Uhr.</translation>
        </message>
        <message>
            <source>%1 h</source>
            <translation>%1 Uhr</translation>
        </message>
        <message>
            <source>%1 %2 h: no data</source>
            <translation>%1 %2 Uhr: keine Daten</translation>
        </message>
        <message>
            <source>%1 %2 h: %3 in use at most, on average</source>
            <translation>%1 %2 Uhr: durchschnittlich höchstens %3 in Gebrauch</translation>
        </message>
    </context>
    <context>
        <name>ui/products</name>
        <message>
            <source>expiry date unknown here</source>
            <translation>bis wann, kann hier niemand sagen</translation>
        </message>
        <message>
            <source>without an end</source>
            <translation>unbefristet</translation>
        </message>
        <message>
            <source>✕ %1: not sent. %2</source>
            <translation>✕ %1: nicht gesendet. %2</translation>
        </message>
        <message numerus="yes">
            <source>✓ %1: to %n node(s). %2</source>
            <translation>
                <numerusform>✓ %1: an %n Knoten. %2</numerusform>
                <numerusform>✓ %1: an %n Knoten. %2</numerusform>
            </translation>
        </message>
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
            <source>No product is known.</source>
            <translation>Kein Produkt ist bekannt.</translation>
        </message>
        <message>
            <source>Drop activation files (.jaw) here to install them.</source>
            <translation>Aktivierungsdateien (.jaw) zum Installieren hierher ziehen.</translation>
        </message>
        <message>
            <source>Not alike</source>
            <translation>Nicht gleich</translation>
        </message>
        <message>
            <source>Make the nodes alike…</source>
            <translation>Knoten angleichen…</translation>
        </message>
        <message numerus="yes">
            <source>%n more</source>
            <translation>
                <numerusform>%n weiteres</numerusform>
                <numerusform>%n weitere</numerusform>
            </translation>
        </message>
        <message>
            <source>What the nodes have is not known yet</source>
            <translation>Was die Knoten haben, ist noch nicht bekannt</translation>
        </message>
        <message>
            <source>Choose a product first</source>
            <translation>Wählen Sie zuerst ein Produkt</translation>
        </message>
        <message>
            <source>Upgrade or stage packages to fix this</source>
            <translation>Aktualisieren oder Pakete bereitstellen, um das zu beheben</translation>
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
            <source>Nothing was sent</source>
            <translation>Nichts wurde gesendet</translation>
        </message>
        <message>
            <source>Install</source>
            <translation>Installieren</translation>
        </message>
        <message>
            <source>%1 from %2</source>
            <translation>%1 von %2</translation>
        </message>
        <message>
            <source>Remove an activation file</source>
            <translation>Eine Aktivierungsdatei entfernen</translation>
        </message>
        <message>
            <source>Which one, and from which node?</source>
            <translation>Welche, und von welchem Knoten?</translation>
        </message>
        <message>
            <source>Remove</source>
            <translation>Entfernen</translation>
        </message>
        <message>
            <source>Make alike</source>
            <translation>Angleichen</translation>
        </message>
        <message>
            <source>%1: failed</source>
            <translation>%1: fehlgeschlagen</translation>
        </message>
        <message>
            <source>Taken</source>
            <translation>Erstellt</translation>
        </message>
        <message>
            <source>Size</source>
            <translation>Größe</translation>
        </message>
        <message>
            <source>Where</source>
            <translation>Wo</translation>
        </message>
        <message>
            <source>On this computer</source>
            <translation>Auf diesem Computer</translation>
        </message>
        <message>
            <source>Here and on the node</source>
            <translation>Hier und auf dem Knoten</translation>
        </message>
        <message>
            <source>On the node only</source>
            <translation>Nur auf dem Knoten</translation>
        </message>
        <message>
            <source>Here, but not complete</source>
            <translation>Hier, aber nicht vollständig</translation>
        </message>
        <message>
            <source>Remove old ones…</source>
            <translation>Alte entfernen…</translation>
        </message>
        <message>
            <source>Take a backup…</source>
            <translation>Sicherung erstellen…</translation>
        </message>
        <message>
            <source>Backups</source>
            <translation>Sicherungen</translation>
        </message>
        <message>
            <source>No backup was ever taken.</source>
            <translation>Es wurde noch nie eine Sicherung erstellt.</translation>
        </message>
        <message>
            <source>Take one before anything is changed that cannot be undone.</source>
            <translation>Erstellen Sie eine, bevor etwas geändert wird, das sich nicht rückgängig machen lässt.</translation>
        </message>
        <message>
            <source>Take a backup</source>
            <translation>Sicherung erstellen</translation>
        </message>
        <message>
            <source>Expires soon</source>
            <translation>Läuft bald ab</translation>
        </message>
        <message>
            <source>Not valid</source>
            <translation>Ungültig</translation>
        </message>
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
            <source>Expires</source>
            <translation>Ablauf</translation>
        </message>
        <message>
            <source>Count</source>
            <translation>Anzahl</translation>
        </message>
        <message>
            <source>No node reports a licence.</source>
            <translation>Kein Knoten meldet eine Lizenz.</translation>
        </message>
        <message>
            <source>The licences have not been read yet.</source>
            <translation>Die Lizenzen wurden noch nicht gelesen.</translation>
        </message>
        <message>
            <source>What %1 logged in the last 15 minutes</source>
            <translation>Was %1 in den letzten 15 Minuten schrieb</translation>
        </message>
        <message>
            <source>Search</source>
            <translation>Suchen</translation>
        </message>
        <message>
            <source>Follow</source>
            <translation>Mitlaufen</translation>
        </message>
        <message>
            <source>Nothing was written.</source>
            <translation>Es wurde nichts geschrieben.</translation>
        </message>
        <message>
            <source>What each node has</source>
            <translation>Was jeder Knoten hat</translation>
        </message>
        <message>
            <source>Voter</source>
            <translation>Stimmberechtigt</translation>
        </message>
        <message>
            <source>Could join</source>
            <translation>Könnte beitreten</translation>
        </message>
        <message>
            <source>A learner: it does not vote yet</source>
            <translation>Ein Learner: Er stimmt noch nicht ab</translation>
        </message>
        <message>
            <source>Its products or version are different</source>
            <translation>Er hat andere Produkte oder eine andere Version</translation>
        </message>
        <message>
            <source>What is known</source>
            <translation>Was bekannt ist</translation>
        </message>
        <message>
            <source>Members, and nodes that could join</source>
            <translation>Mitglieder und Knoten, die beitreten könnten</translation>
        </message>
        <message>
            <source>Members</source>
            <translation>Mitglieder</translation>
        </message>
        <message>
            <source>No member is known.</source>
            <translation>Kein Mitglied ist bekannt.</translation>
        </message>
        <message>
            <source>They appear when a node answers.</source>
            <translation>Sie erscheinen, sobald ein Knoten antwortet.</translation>
        </message>
        <message>
            <source>Replace…</source>
            <translation>Ersetzen…</translation>
        </message>
        <message>
            <source>Join…</source>
            <translation>Aufnehmen…</translation>
        </message>
        <message>
            <source>Join</source>
            <translation>Aufnehmen</translation>
        </message>
        <message>
            <source>What it would mean</source>
            <translation>Was es bedeuten würde</translation>
        </message>
        <message>
            <source>Choose a node</source>
            <translation>Wählen Sie einen Knoten</translation>
        </message>
        <message>
            <source>to see what removing or joining it would mean</source>
            <translation>um zu sehen, was sein Entfernen oder Aufnehmen bedeuten würde</translation>
        </message>
        <message>
            <source>A new node</source>
            <translation>Ein neuer Knoten</translation>
        </message>
        <message>
            <source>Replace %1</source>
            <translation>%1 ersetzen</translation>
        </message>
        <message>
            <source>Which node takes its place?</source>
            <translation>Welcher Knoten tritt an seine Stelle?</translation>
        </message>
        <message>
            <source>Replace</source>
            <translation>Ersetzen</translation>
        </message>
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
            <source>Replication</source>
            <translation>Replikation</translation>
        </message>
        <message>
            <source>%1 of %2 · %3 · %4</source>
            <translation>%1 von %2 · %3 · %4</translation>
        </message>
        <message>
            <source>(not shown)</source>
            <translation>(nicht gezeigt)</translation>
        </message>
        <message>
            <source>Properties of %1</source>
            <translation>Eigenschaften von %1</translation>
        </message>
        <message>
            <source>Which properties</source>
            <translation>Welche Eigenschaften</translation>
        </message>
        <message>
            <source>Under way: %1</source>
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
            <source>What it is</source>
            <translation>Was sie ist</translation>
        </message>
        <message>
            <source>Add…</source>
            <translation>Hinzufügen…</translation>
        </message>
        <message>
            <source>Undo</source>
            <translation>Zurücknehmen</translation>
        </message>
        <message>
            <source>Redeploy afterwards</source>
            <translation>Danach neu ausrollen</translation>
        </message>
        <message>
            <source>Try out</source>
            <translation>Ausprobieren</translation>
        </message>
        <message>
            <source>The cluster checks the change but saves nothing</source>
            <translation>Der Cluster beurteilt die Änderung und behält nichts davon</translation>
        </message>
        <message>
            <source>Apply…</source>
            <translation>Anwenden…</translation>
        </message>
        <message>
            <source>New</source>
            <translation>Neu</translation>
        </message>
        <message>
            <source>Nothing will be sent.</source>
            <translation>Nichts wird gesendet.</translation>
        </message>
        <message>
            <source>Will be sent:
%1</source>
            <translation>Gesendet wird:
%1</translation>
        </message>
        <message>
            <source>Add a property</source>
            <translation>Eigenschaft hinzufügen</translation>
        </message>
        <message>
            <source>Its name</source>
            <translation>Ihr Name</translation>
        </message>
        <message>
            <source>Add</source>
            <translation>Hinzufügen</translation>
        </message>
        <message>
            <source>The cluster would accept it. Nothing was changed.</source>
            <translation>Der Cluster würde es annehmen. Nichts wurde geändert.</translation>
        </message>
        <message>
            <source>Somebody has changed this meanwhile:
%1
%2 Nothing was sent; look at it, and apply again.</source>
            <translation>Jemand hat das inzwischen geändert:
%1
%2 Nichts wurde gesendet; sehen Sie es sich an und wenden Sie es noch einmal an.</translation>
        </message>
        <message>
            <source>Your changes do not touch that.</source>
            <translation>Ihre Änderungen berühren das nicht.</translation>
        </message>
        <message>
            <source>You would overwrite %1.</source>
            <translation>Sie würden %1 überschreiben.</translation>
        </message>
        <message>
            <source>Done.</source>
            <translation>Erledigt.</translation>
        </message>
        <message>
            <source>Take it back</source>
            <translation>Zurücknehmen</translation>
        </message>
        <message>
            <source>%1: not tested</source>
            <translation>%1: nicht getestet</translation>
        </message>
        <message>
            <source>Transport</source>
            <translation>Transport</translation>
        </message>
        <message>
            <source>Lock time-out</source>
            <translation>Zeitgrenze der Sperre</translation>
        </message>
        <message>
            <source>Tests</source>
            <translation>Tests</translation>
        </message>
        <message>
            <source>Take apart…</source>
            <translation>Auflösen…</translation>
        </message>
        <message>
            <source>Make primary…</source>
            <translation>Zum Primärserver machen…</translation>
        </message>
        <message>
            <source>What is wrong</source>
            <translation>Was nicht stimmt</translation>
        </message>
        <message>
            <source>Servers</source>
            <translation>Server</translation>
        </message>
        <message>
            <source>No server is known.</source>
            <translation>Kein Server ist bekannt.</translation>
        </message>
        <message>
            <source>These servers do not replicate.</source>
            <translation>Diese Server replizieren nicht.</translation>
        </message>
        <message>
            <source>Take the replication apart</source>
            <translation>Replikation auflösen</translation>
        </message>
        <message>
            <source>Take apart</source>
            <translation>Auflösen</translation>
        </message>
        <message>
            <source>Choose a server first</source>
            <translation>Wählen Sie zuerst einen Server</translation>
        </message>
        <message>
            <source>Let %1 hand its settings to the others</source>
            <translation>%1 seine Einstellungen an die anderen weitergeben lassen</translation>
        </message>
        <message>
            <source>A passphrase that all servers will have, at least 8 characters</source>
            <translation>Eine Passphrase für alle Server, mindestens 8 Zeichen</translation>
        </message>
        <message>
            <source>Make %1 the primary</source>
            <translation>%1 zum Primärserver machen</translation>
        </message>
        <message>
            <source>Make primary</source>
            <translation>Zum Primärserver machen</translation>
        </message>
        <message>
            <source>Restarts</source>
            <translation>Neustarts</translation>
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
            <source>Image</source>
            <translation>Image</translation>
        </message>
        <message>
            <source>Last seen</source>
            <translation>Zuletzt gesehen</translation>
        </message>
        <message>
            <source>Reason</source>
            <translation>Ursache</translation>
        </message>
        <message>
            <source>Object</source>
            <translation>Objekt</translation>
        </message>
        <message>
            <source>Times</source>
            <translation>Anzahl</translation>
        </message>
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
            <source>Put the cluster behind a web server, such as IIS</source>
            <translation>Den Cluster hinter einen Webserver wie IIS stellen</translation>
        </message>
        <message>
            <source>Workloads</source>
            <translation>Workloads</translation>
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
            <source>No workload is known.</source>
            <translation>Kein Workload ist bekannt.</translation>
        </message>
        <message>
            <source>No service is known.</source>
            <translation>Kein Dienst ist bekannt.</translation>
        </message>
        <message>
            <source>Deployments, stateful sets and daemon sets appear here.</source>
            <translation>Deployments, Stateful Sets und Daemon Sets erscheinen hier.</translation>
        </message>
        <message>
            <source>What runs on the nodes appears here.</source>
            <translation>Hier erscheint, was auf den Knoten läuft.</translation>
        </message>
        <message>
            <source>No event is known.</source>
            <translation>Kein Ereignis ist bekannt.</translation>
        </message>
        <message>
            <source>Recent activity on the cluster appears here.</source>
            <translation>Hier erscheint, was in letzter Zeit auf dem Cluster getan wurde.</translation>
        </message>
        <message>
            <source>Done from here</source>
            <translation>Von hier ausgeführt</translation>
        </message>
        <message>
            <source>Choose a workload first</source>
            <translation>Wählen Sie zuerst einen Workload</translation>
        </message>
        <message>
            <source>Choose a service first</source>
            <translation>Wählen Sie zuerst einen Dienst</translation>
        </message>
        <message>
            <source>Redeploy</source>
            <translation>Neu ausrollen</translation>
        </message>
        <message>
            <source>Web server in front of the cluster</source>
            <translation>Webserver vor dem Cluster</translation>
        </message>
        <message>
            <source>If users connect through a web server, such as IIS, the services need its address, and both must serve the same certificate.</source>
            <translation>Kommen Benutzer über einen Webserver wie IIS, so müssen die Dienste seine Adresse kennen, und beide müssen dasselbe Zertifikat ausliefern.</translation>
        </message>
        <message>
            <source>Address of the web server</source>
            <translation>Adresse des Webservers</translation>
        </message>
        <message>
            <source>https://web.example.com; blank for direct access</source>
            <translation>https://web.example.com; leer: Benutzer kommen direkt</translation>
        </message>
        <message>
            <source>Check</source>
            <translation>Prüfung</translation>
        </message>
        <message>
            <source>The services are set like that already.</source>
            <translation>Die Dienste sind bereits so eingestellt.</translation>
        </message>
    </context>
    <context>
        <name>ui/shell</name>
        <message>
            <source>Alerts</source>
            <translation>Benachrichtigungen</translation>
        </message>
        <message>
            <source>You are alerted when a cluster loses its majority, a run is waiting for you, or a certificate is about to expire.</source>
            <translation>Sie werden benachrichtigt, wenn ein Cluster seine Mehrheit verliert, wenn ein Lauf auf Sie wartet und wenn ein Zertifikat bald abläuft.</translation>
        </message>
        <message>
            <source>By a notification, while the window is not in front</source>
            <translation>Durch eine Meldung, solange das Fenster nicht vorn ist</translation>
        </message>
        <message>
            <source>By a sound</source>
            <translation>Durch einen Ton</translation>
        </message>
        <message>
            <source>By a command, a program with its arguments. It gets the alert as JSON on its input:</source>
            <translation>Durch einen Befehl, ein Programm mit seinen Argumenten. Es bekommt die Benachrichtigung als JSON auf seiner Eingabe:</translation>
        </message>
        <message>
            <source>By a webhook. The alert is posted to this https address:</source>
            <translation>Per Webhook. Die Meldung wird an diese https-Adresse gesendet:</translation>
        </message>
        <message>
            <source>Try it</source>
            <translation>Ausprobieren</translation>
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
            <translation>Eine Benachrichtigung wird zur Probe gesendet…</translation>
        </message>
        <message>
            <source>The command succeeded.</source>
            <translation>Der Befehl ist gut zu Ende gegangen.</translation>
        </message>
        <message>
            <source>Teams accepted it, but does not report whether it was posted. Check the channel.</source>
            <translation>Teams hat die Meldung angenommen, teilt aber nicht mit, ob sie veröffentlicht wurde. Sehen Sie im Kanal nach.</translation>
        </message>
        <message>
            <source>The webhook accepted it.</source>
            <translation>Der Webhook hat sie angenommen.</translation>
        </message>
        <message>
            <source>Sent.</source>
            <translation>Gesendet.</translation>
        </message>
        <message>
            <source>Password of %1</source>
            <translation>Passwort von %1</translation>
        </message>
        <message>
            <source>Forget %1</source>
            <translation>%1 vergessen</translation>
        </message>
        <message>
            <source>Forget the cluster</source>
            <translation>Cluster vergessen</translation>
        </message>
        <message>
            <source>Quorate forgets its addresses, pins and password. The cluster itself is not touched.</source>
            <translation>Quorate vergisst Adressen, angeheftete Zertifikate und Passwort. Der Cluster selbst wird nicht berührt.</translation>
        </message>
        <message>
            <source>Its nodes keep running on this computer unless you stop them first, under Practice clusters.</source>
            <translation>Seine Knoten laufen auf diesem Computer weiter, wenn Sie sie nicht vorher unter Übungscluster stoppen.</translation>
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
            <source>Then nodes can be restarted and upgraded from here. Each change still asks first.</source>
            <translation>Dann lassen sich Knoten von hier aus neu starten und aktualisieren. Vor jeder Änderung wird weiterhin gefragt.</translation>
        </message>
        <message>
            <source>Voters of %1</source>
            <translation>Stimmberechtigte von %1</translation>
        </message>
        <message>
            <source>Withdraw the confirmation</source>
            <translation>Bestätigung zurückziehen</translation>
        </message>
        <message>
            <source>Confirm the voters</source>
            <translation>Stimmberechtigte bestätigen</translation>
        </message>
        <message>
            <source>Not now</source>
            <translation>Nicht jetzt</translation>
        </message>
        <message>
            <source>These nodes are confirmed as the only voters: %1. Without the confirmation, none of them can be restarted from here.</source>
            <translation>Diese Knoten sind als einzige Stimmberechtigte bestätigt: %1. Ohne die Bestätigung kann keiner von ihnen von hier aus neu gestartet werden.</translation>
        </message>
        <message>
            <source>These nodes are marked as voters: %1. Without etcd's client certificate, Quorate cannot see whether etcd has other members, such as one left behind by a deleted node. If it has, restarting a node can stop the cluster. Confirm only if you know that it has none. The confirmation is recorded, and becomes void when the control-plane nodes change.</source>
            <translation>Diese Knoten sind als stimmberechtigt gekennzeichnet: %1. Ohne das Client-Zertifikat von etcd kann Quorate nicht erkennen, ob etcd weitere Mitglieder hat, etwa eines, das von einem gelöschten Knoten übrig ist. In diesem Fall kann der Neustart eines Knotens den Cluster anhalten. Bestätigen Sie nur, wenn Sie wissen, dass es keine weiteren gibt. Die Bestätigung wird protokolliert und verfällt, wenn sich die Control-Plane-Knoten ändern.</translation>
        </message>
        <message>
            <source>Maintenance lease of %1</source>
            <translation>Wartungssperre von %1</translation>
        </message>
        <message>
            <source>Namespace of the lease. All consoles of one cluster must use the same one:</source>
            <translation>Namespace der Sperre. Alle Konsolen eines Clusters müssen denselben verwenden:</translation>
        </message>
        <message>
            <source>Keep it there</source>
            <translation>Dort führen</translation>
        </message>
        <message>
            <source>The maintenance lease is kept in %1</source>
            <translation>Die Wartungssperre liegt in %1</translation>
        </message>
        <message>
            <source>Panes</source>
            <translation>Bereiche</translation>
        </message>
        <message>
            <source>No cluster</source>
            <translation>Kein Cluster</translation>
        </message>
        <message>
            <source>Nothing is connected</source>
            <translation>Nichts ist verbunden</translation>
        </message>
        <message>
            <source>. Connect a cluster to see its quorum.</source>
            <translation>. Verbinden Sie einen Cluster, um sein Quorum zu sehen.</translation>
        </message>
        <message>
            <source>Read-only: nothing is changed from here. The Cluster menu switches that off.</source>
            <translation>Nur lesen: Von hier aus wird nichts geändert. Das lässt sich im Menü „Cluster“ ausschalten.</translation>
        </message>
        <message>
            <source>To be undone: %1</source>
            <translation>Zurückzunehmen: %1</translation>
        </message>
        <message>
            <source>A practice cluster on this machine, %1 times as fast as a real one.</source>
            <translation>Ein Übungscluster auf diesem Rechner, %1-mal so schnell wie ein echter.</translation>
        </message>
        <message>
            <source>CLUSTERS</source>
            <translation>CLUSTER</translation>
        </message>
        <message>
            <source>WORK</source>
            <translation>ARBEIT</translation>
        </message>
        <message>
            <source>All clusters (%1)</source>
            <translation>Alle Cluster (%1)</translation>
        </message>
        <message>
            <source>All clusters, one thing needs you</source>
            <translation>Alle Cluster, eine Sache wartet auf Sie</translation>
        </message>
        <message>
            <source>All clusters, %1 things need you</source>
            <translation>Alle Cluster, %1 Dinge warten auf Sie</translation>
        </message>
        <message>
            <source>needs you</source>
            <translation>wartet auf Sie</translation>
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
            <source>Obligations</source>
            <translation>Zurückzunehmen</translation>
        </message>
        <message>
            <source>%1 open</source>
            <translation>%1 offen</translation>
        </message>
        <message>
            <source>&amp;Environment</source>
            <translation>&amp;Umgebung</translation>
        </message>
        <message>
            <source>%1 is not production</source>
            <translation>%1 ist keine Produktion</translation>
        </message>
        <message>
            <source>From now on nobody has to type the name of a node before it is restarted or switched off.</source>
            <translation>Ab jetzt muss niemand mehr den Namen eines Knotens eingeben, bevor er neu gestartet oder ausgeschaltet wird.</translation>
        </message>
        <message>
            <source>Guide</source>
            <translation>Handbuch</translation>
        </message>
        <message>
            <source>Search the guide</source>
            <translation>Handbuch durchsuchen</translation>
        </message>
        <message>
            <source>Page</source>
            <translation>Seite</translation>
        </message>
        <message>
            <source>No page contains &quot;%1&quot;.</source>
            <translation>Keine Seite enthält „%1“.</translation>
        </message>
        <message>
            <source>La&amp;nguage</source>
            <translation>&amp;Sprache</translation>
        </message>
        <message>
            <source>Same as the &amp;desktop (%1)</source>
            <translation>Die des &amp;Desktops (%1)</translation>
        </message>
        <message>
            <source>Nothing is left to undo.</source>
            <translation>Nichts ist mehr zurückzunehmen.</translation>
        </message>
        <message>
            <source>This package needs a cluster</source>
            <translation>Dieses Paket braucht einen Cluster</translation>
        </message>
        <message>
            <source>Connect the cluster that it is for, then drop the package again.</source>
            <translation>Verbinden Sie den Cluster, für den es bestimmt ist, und ziehen Sie das Paket dann noch einmal hierher.</translation>
        </message>
        <message>
            <source>%1 — Quorate</source>
            <translation>%1 — Quorate</translation>
        </message>
        <message>
            <source>Language</source>
            <translation>Sprache</translation>
        </message>
        <message>
            <source>The language changes once dialogs and wizards are closed, text fields and filters are empty, and work on nodes has finished.</source>
            <translation>Die Sprache wechselt, sobald Dialoge und Assistenten geschlossen, Textfelder und Filter leer und die Arbeiten an Knoten beendet sind.</translation>
        </message>
        <message>
            <source>&amp;Node</source>
            <translation>&amp;Knoten</translation>
        </message>
        <message>
            <source>&amp;Packages</source>
            <translation>&amp;Pakete</translation>
        </message>
        <message>
            <source>&amp;Upgrade…</source>
            <translation>&amp;Upgrade…</translation>
        </message>
        <message>
            <source>Ctrl+U</source>
            <translation>Ctrl+U</translation>
        </message>
        <message>
            <source>Upgrades and &amp;runs</source>
            <translation>Upgrades und &amp;Läufe</translation>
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
            <source>Ctrl+N</source>
            <translation>Ctrl+N</translation>
        </message>
        <message>
            <source>&amp;Open a file…</source>
            <translation>Datei ö&amp;ffnen…</translation>
        </message>
        <message>
            <source>A&amp;ll clusters</source>
            <translation>Alle C&amp;luster</translation>
        </message>
        <message>
            <source>Alt+Home</source>
            <translation>Alt+Home</translation>
        </message>
        <message>
            <source>&amp;Ask every node now</source>
            <translation>Alle &amp;Knoten jetzt fragen</translation>
        </message>
        <message>
            <source>&amp;Sign in…</source>
            <translation>&amp;Anmelden…</translation>
        </message>
        <message>
            <source>&amp;Read-only</source>
            <translation>&amp;Nur lesen</translation>
        </message>
        <message>
            <source>Maintenance &amp;lease…</source>
            <translation>&amp;Wartungssperre…</translation>
        </message>
        <message>
            <source>&amp;Voters…</source>
            <translation>Stimm&amp;berechtigte…</translation>
        </message>
        <message>
            <source>&amp;Forget this cluster…</source>
            <translation>Diesen Cluster ver&amp;gessen…</translation>
        </message>
        <message>
            <source>Al&amp;erts…</source>
            <translation>Bena&amp;chrichtigungen…</translation>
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
            <source>Reconnec&amp;t…</source>
            <translation>Neu &amp;verbinden…</translation>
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
            <source>&amp;View</source>
            <translation>&amp;Ansicht</translation>
        </message>
        <message>
            <source>Colours of the &amp;desktop</source>
            <translation>Farben des &amp;Desktops</translation>
        </message>
        <message>
            <source>&amp;Light</source>
            <translation>&amp;Hell</translation>
        </message>
        <message>
            <source>Da&amp;rk</source>
            <translation>D&amp;unkel</translation>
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
            <translation>&amp;Größerer Text</translation>
        </message>
        <message>
            <source>S&amp;maller text</source>
            <translation>K&amp;leinerer Text</translation>
        </message>
        <message>
            <source>Use the des&amp;ktop text size</source>
            <translation>Text wie auf de&amp;m Desktop</translation>
        </message>
        <message>
            <source>Ctrl+0</source>
            <translation>Ctrl+0</translation>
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
            <source>Quorate %1</source>
            <translation>Quorate %1</translation>
        </message>
        <message>
            <source>A console for clustered appliances. Free software under the GNU General Public License, version 3 or later.</source>
            <translation>Eine Konsole für Appliances im Cluster. Freie Software unter der GNU General Public License, Version 3 oder später.</translation>
        </message>
        <message>
            <source>Open a cluster file or a kubeconfig</source>
            <translation>Clusterdatei oder kubeconfig öffnen</translation>
        </message>
        <message>
            <source>Cluster files (*.json)</source>
            <translation>Clusterdateien (*.json)</translation>
        </message>
        <message>
            <source>One more thing needs you.</source>
            <translation>Noch eine Sache wartet auf Sie.</translation>
        </message>
        <message>
            <source>%1 more things need you.</source>
            <translation>Noch %1 Dinge warten auf Sie.</translation>
        </message>
        <message>
            <source>Overview</source>
            <translation>Übersicht</translation>
        </message>
        <message>
            <source>Upgrade</source>
            <translation>Upgrade</translation>
        </message>
        <message>
            <source>Metering</source>
            <translation>Nutzung</translation>
        </message>
        <message>
            <source>Restarts on the old version</source>
            <translation>Startet mit der alten Version neu</translation>
        </message>
        <message>
            <source>Stays down after a restart</source>
            <translation>Bleibt nach einem Neustart aus</translation>
        </message>
        <message>
            <source>Fails its verification after an upgrade</source>
            <translation>Besteht die Prüfung nach einem Upgrade nicht</translation>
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
            <translation>Zeigt ein nicht vertrauenswürdiges Zertifikat</translation>
        </message>
        <message>
            <source>&amp;Practice clusters</source>
            <translation>Ü&amp;bungscluster</translation>
        </message>
        <message>
            <source>Start a &amp;new one</source>
            <translation>Einen &amp;neuen starten</translation>
        </message>
        <message>
            <source>Stop %1</source>
            <translation>%1 anhalten</translation>
        </message>
        <message>
            <source>Start %1</source>
            <translation>%1 starten</translation>
        </message>
        <message>
            <source>Stopping %1.</source>
            <translation>%1 wird angehalten.</translation>
        </message>
        <message>
            <source>Starting %1.</source>
            <translation>%1 wird gestartet.</translation>
        </message>
        <message>
            <source>Changing %1.</source>
            <translation>%1 wird geändert.</translation>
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
            <source>Starting three practice nodes. This takes some seconds.</source>
            <translation>Drei Übungsknoten werden gestartet. Das dauert einige Sekunden.</translation>
        </message>
        <message>
            <source>Not connected</source>
            <translation>Nicht verbunden</translation>
        </message>
        <message>
            <source>Connected to %1 of %2 nodes</source>
            <translation>Mit %1 von %2 Knoten verbunden</translation>
        </message>
        <message>
            <source>%1, step %2 of %3</source>
            <translation>%1, Schritt %2 von %3</translation>
        </message>
        <message>
            <source>read only</source>
            <translation>nur lesen</translation>
        </message>
        <message>
            <source>read and write</source>
            <translation>lesen und schreiben</translation>
        </message>
        <message>
            <source>Support bundle saved</source>
            <translation>Supportpaket gespeichert</translation>
        </message>
        <message>
            <source>The logs, versions and settings are in %1. Passwords and keys are left out, but host names and user names are not. Review the files before you share them.</source>
            <translation>Protokolle, Versionen und Einstellungen liegen in %1. Passwörter und Schlüssel fehlen darin, Host- und Benutzernamen nicht. Prüfen Sie die Dateien, bevor Sie sie weitergeben.</translation>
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
            <source>A support bundle contains the logs and versions that help to find the cause.</source>
            <translation>Ein Supportpaket enthält die Protokolle und Versionen, die bei der Suche nach der Ursache helfen.</translation>
        </message>
        <message>
            <source>Save support bundle…</source>
            <translation>Supportpaket speichern…</translation>
        </message>
        <message>
            <source>The log folder could not be opened</source>
            <translation>Der Protokollordner konnte nicht geöffnet werden</translation>
        </message>
        <message>
            <source>Open %1 in a file manager or terminal.</source>
            <translation>Öffnen Sie %1 in einem Dateimanager oder Terminal.</translation>
        </message>
        <message>
            <source>Work sent to a node continues there.</source>
            <translation>Was an einen Knoten gesendet wurde, läuft dort weiter.</translation>
        </message>
        <message>
            <source>Quorate asks every node and offers to resume the run when it is started again.</source>
            <translation>Quorate fragt jeden Knoten und bietet beim nächsten Start an, den Lauf fortzusetzen.</translation>
        </message>
        <message>
            <source>Until then %1 may stay drained and take no users.</source>
            <translation>Bis dahin bleibt %1 vielleicht geräumt und nimmt keine Benutzer an.</translation>
        </message>
        <message>
            <source>A drain stops where it is: its node takes no new work until it is resumed.</source>
            <translation>Das Räumen bleibt stehen, wo es ist: Der Knoten nimmt keine neue Arbeit an, bis er freigegeben wird.</translation>
        </message>
        <message>
            <source>Quorate stops watching what is done by hand on a node.</source>
            <translation>Quorate beobachtet nicht mehr, was an einem Knoten von Hand getan wird.</translation>
        </message>
        <message>
            <source>An action that can't be stopped continues unmonitored. No other change is possible for up to 3 minutes.</source>
            <translation>Eine Aktion, die sich nicht stoppen lässt, läuft unbeobachtet weiter. Bis zu 3 Minuten lang ist keine andere Änderung möglich.</translation>
        </message>
        <message>
            <source>Copying the package to the nodes stops; staging can resume from there later.</source>
            <translation>Das Verteilen eines Pakets auf die Knoten stoppt; ein späteres Bereitstellen macht dort weiter.</translation>
        </message>
        <message>
            <source>A package is being put on the nodes</source>
            <translation>Ein Paket wird auf die Knoten verteilt</translation>
        </message>
        <message>
            <source>Close the window instead to keep both going.</source>
            <translation>Schließen Sie stattdessen das Fenster, läuft beides weiter.</translation>
        </message>
        <message>
            <source>Close the window instead to keep the run going.</source>
            <translation>Schließen Sie stattdessen das Fenster, geht der Lauf weiter.</translation>
        </message>
        <message>
            <source>Close the window instead to keep the action going.</source>
            <translation>Schließen Sie stattdessen das Fenster, geht die Aktion weiter.</translation>
        </message>
        <message>
            <source>A run and an action are under way</source>
            <translation>Ein Lauf und eine Aktion sind im Gange</translation>
        </message>
        <message>
            <source>A run is under way</source>
            <translation>Ein Lauf ist im Gange</translation>
        </message>
        <message>
            <source>An action is under way</source>
            <translation>Eine Aktion ist im Gange</translation>
        </message>
        <message>
            <source>Quit</source>
            <translation>Beenden</translation>
        </message>
        <message>
            <source>Stopping</source>
            <translation>Wird gestoppt</translation>
        </message>
    </context>
    <context>
        <name>ui/upgrade</name>
        <message>
            <source>Open in browser</source>
            <translation>Im Browser öffnen</translation>
        </message>
        <message>
            <source>Instructions</source>
            <translation>Anleitung</translation>
        </message>
        <message>
            <source>What to look for</source>
            <translation>Worauf Sie achten</translation>
        </message>
        <message>
            <source>To confirm</source>
            <translation>Zu bestätigen</translation>
        </message>
        <message>
            <source>Guided step on %1</source>
            <translation>Angeleiteter Schritt auf %1</translation>
        </message>
        <message>
            <source>Guided step</source>
            <translation>Angeleiteter Schritt</translation>
        </message>
        <message>
            <source>cluster</source>
            <translation>Cluster</translation>
        </message>
        <message>
            <source>limit %1</source>
            <translation>Grenze %1</translation>
        </message>
        <message>
            <source>Choose a method first.</source>
            <translation>Wählen Sie zuerst ein Verfahren.</translation>
        </message>
        <message>
            <source>Enter the version to install first.</source>
            <translation>Geben Sie zuerst die zu installierende Version ein.</translation>
        </message>
        <message>
            <source>The maintenance window must end after it starts, and in the future.</source>
            <translation>Das Wartungsfenster muss nach seinem Beginn und in der Zukunft enden.</translation>
        </message>
        <message>
            <source>Does not fit: %1 %2</source>
            <translation>Passt nicht: %1 %2</translation>
        </message>
        <message>
            <source>Users are served</source>
            <translation>Benutzer können weiterarbeiten</translation>
        </message>
        <message>
            <source>Users are cut off</source>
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
            <translation>Etwa %1, nach früheren Läufen</translation>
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
            <source>There is no procedure for this system.</source>
            <translation>Für dieses System gibt es kein Verfahren.</translation>
        </message>
        <message>
            <source>Put a procedure into the procedures folder of Quorate's home, and start Quorate again.</source>
            <translation>Legen Sie ein Verfahren in den Ordner „procedures“ von Quorate und starten Sie Quorate neu.</translation>
        </message>
        <message>
            <source>One of your own procedures can't be used. %1 %2</source>
            <translation>Eines Ihrer eigenen Verfahren ist nicht verwendbar. %1 %2</translation>
        </message>
        <message>
            <source>What it means</source>
            <translation>Was es bedeutet</translation>
        </message>
        <message>
            <source>Choices</source>
            <translation>Auswahl</translation>
        </message>
        <message>
            <source>Maintenance window</source>
            <translation>Wartungsfenster</translation>
        </message>
        <message>
            <source>Optional, in this computer's local time. The run pauses instead of starting a node that would not finish in time.</source>
            <translation>Optional, in der Ortszeit dieses Computers. Der Lauf pausiert, statt mit einem Knoten zu beginnen, der nicht rechtzeitig fertig würde.</translation>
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
            <source>Choose</source>
            <translation>Wählen Sie</translation>
        </message>
        <message>
            <source>one of the methods above</source>
            <translation>eines der Verfahren oben</translation>
        </message>
        <message>
            <source>For versions</source>
            <translation>Für Versionen</translation>
        </message>
        <message>
            <source>Steady for</source>
            <translation>Stabil für</translation>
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
        <message>
            <source>Drain</source>
            <translation>Räumen</translation>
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
            <source>not started</source>
            <translation>nicht begonnen</translation>
        </message>
        <message>
            <source>incomplete</source>
            <translation>unvollständig</translation>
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
            <translation>Diese Prüfung muss innerhalb von %1 gelingen:</translation>
        </message>
        <message>
            <source>next</source>
            <translation>als Nächstes</translation>
        </message>
        <message>
            <source>waiting</source>
            <translation>wartet</translation>
        </message>
        <message>
            <source>resuming</source>
            <translation>wird fortgesetzt</translation>
        </message>
        <message>
            <source>pausing</source>
            <translation>hält an</translation>
        </message>
        <message>
            <source>cancelling</source>
            <translation>wird abgebrochen</translation>
        </message>
        <message>
            <source>succeeded</source>
            <translation>gelungen</translation>
        </message>
        <message>
            <source>cancelled</source>
            <translation>abgebrochen</translation>
        </message>
        <message>
            <source>voter out</source>
            <translation>Stimme fehlt</translation>
        </message>
        <message>
            <source>node out</source>
            <translation>Knoten außer Betrieb</translation>
        </message>
        <message>
            <source>outage</source>
            <translation>Ausfallzeit</translation>
        </message>
        <message>
            <source>only on the leader</source>
            <translation>nur auf dem führenden Knoten</translation>
        </message>
        <message>
            <source>Effect</source>
            <translation>Wirkung</translation>
        </message>
        <message>
            <source>Ends when</source>
            <translation>Endet, wenn</translation>
        </message>
        <message>
            <source>About</source>
            <translation>Dauer</translation>
        </message>
        <message>
            <source>Timeout</source>
            <translation>Timeout</translation>
        </message>
        <message>
            <source>passed</source>
            <translation>bestanden</translation>
        </message>
        <message>
            <source>at staging</source>
            <translation>beim Bereitstellen</translation>
        </message>
        <message>
            <source>Found</source>
            <translation>Gefunden</translation>
        </message>
        <message>
            <source>This plan downgrades to %1.</source>
            <translation>Dieser Plan führt ein Downgrade auf %1 durch.</translation>
        </message>
        <message>
            <source>This plan upgrades to %1.</source>
            <translation>Dieser Plan führt ein Upgrade auf %1 durch.</translation>
        </message>
        <message>
            <source>It takes about %1.</source>
            <translation>Er dauert etwa %1.</translation>
        </message>
        <message>
            <source>Based on earlier runs on this cluster, it takes about %1.</source>
            <translation>Nach früheren Läufen auf diesem Cluster dauert er etwa %1.</translation>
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
            <translation>Vorhersage</translation>
        </message>
        <message>
            <source>Steps of the plan</source>
            <translation>Schritte des Plans</translation>
        </message>
        <message>
            <source>There is no plan yet.</source>
            <translation>Noch gibt es keinen Plan.</translation>
        </message>
        <message>
            <source>It is made from what the nodes say now.</source>
            <translation>Er entsteht aus dem, was die Knoten jetzt sagen.</translation>
        </message>
        <message>
            <source>Select a step to see only its commands</source>
            <translation>Wählen Sie einen Schritt, um nur seine Befehle zu sehen</translation>
        </message>
        <message>
            <source>Before you start</source>
            <translation>Bevor Sie starten</translation>
        </message>
        <message>
            <source>The plan</source>
            <translation>Der Plan</translation>
        </message>
        <message>
            <source>Save the plan…</source>
            <translation>Plan speichern…</translation>
        </message>
        <message>
            <source>Save the plan</source>
            <translation>Plan speichern</translation>
        </message>
        <message>
            <source>Plans (*.yaml)</source>
            <translation>Pläne (*.yaml)</translation>
        </message>
        <message>
            <source>Waits for the plan.</source>
            <translation>Wartet auf den Plan.</translation>
        </message>
        <message>
            <source>Order</source>
            <translation>Reihenfolge</translation>
        </message>
        <message>
            <source>Plan</source>
            <translation>Plan</translation>
        </message>
        <message>
            <source>Definition</source>
            <translation>Definition</translation>
        </message>
        <message>
            <source>Simulating the plan with faults…</source>
            <translation>Der Plan wird mit Störungen simuliert…</translation>
        </message>
        <message>
            <source>Users are cut off while this runs. Type &lt;b&gt;%1&lt;/b&gt; to agree.</source>
            <translation>Währenddessen sind Benutzer abgeschnitten. Geben Sie &lt;b&gt;%1&lt;/b&gt; ein, um zuzustimmen.</translation>
        </message>
        <message>
            <source>Type %1 to agree</source>
            <translation>%1 eingeben, um zuzustimmen</translation>
        </message>
        <message>
            <source>I accept: %1</source>
            <translation>Ich akzeptiere: %1</translation>
        </message>
        <message>
            <source>Retry on %1</source>
            <translation>Auf %1 wiederholen</translation>
        </message>
        <message>
            <source>Check again</source>
            <translation>Erneut prüfen</translation>
        </message>
        <message>
            <source>closed %1</source>
            <translation>geschlossen %1</translation>
        </message>
        <message>
            <source>closes at step %1</source>
            <translation>schließt bei Schritt %1</translation>
        </message>
        <message>
            <source>open since %1</source>
            <translation>offen seit %1</translation>
        </message>
        <message>
            <source>Nothing can be chosen now.</source>
            <translation>Jetzt lässt sich nichts wählen.</translation>
        </message>
        <message>
            <source>See to it that %1 comes back. The report can be saved.</source>
            <translation>Sorgen Sie dafür, dass %1 zurückkommt. Der Bericht lässt sich speichern.</translation>
        </message>
        <message>
            <source>The run did not undo everything. Undo by hand what is named above, then mark it as restored. The report can be saved.</source>
            <translation>Der Lauf hat nicht alles zurückgenommen. Nehmen Sie von Hand zurück, was oben steht, und vermerken Sie es dann als wiederhergestellt. Der Bericht lässt sich speichern.</translation>
        </message>
        <message>
            <source>Nothing is left to undo. The report can be saved.</source>
            <translation>Es ist nichts mehr zurückzunehmen. Der Bericht lässt sich speichern.</translation>
        </message>
        <message>
            <source>Save the report…</source>
            <translation>Bericht speichern…</translation>
        </message>
        <message>
            <source>All runs</source>
            <translation>Alle Läufe</translation>
        </message>
        <message>
            <source>Mark as restored…</source>
            <translation>Wiederhergestellt…</translation>
        </message>
        <message>
            <source>Confirm that what the run left open was restored by hand</source>
            <translation>Angeben, dass von Hand wiederhergestellt wurde, was der Lauf offen ließ</translation>
        </message>
        <message>
            <source>What you can do</source>
            <translation>Was Sie tun können</translation>
        </message>
        <message>
            <source>started %1 by %2</source>
            <translation>gestartet %1 von %2</translation>
        </message>
        <message>
            <source>ended %1</source>
            <translation>beendet %1</translation>
        </message>
        <message>
            <source>ends about %1</source>
            <translation>endet etwa %1</translation>
        </message>
        <message>
            <source>maintenance window until %1</source>
            <translation>Wartungsfenster bis %1</translation>
        </message>
        <message>
            <source>run %1</source>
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
            <source>Keep the run</source>
            <translation>Lauf beibehalten</translation>
        </message>
        <message>
            <source>A new plan then opens with the same choices. Nothing is installed until you start it.</source>
            <translation>Danach öffnet sich ein neuer Plan mit denselben Einstellungen. Installiert wird erst, wenn Sie ihn starten.</translation>
        </message>
        <message>
            <source>The run starts when the maintenance window opens at %1. Keep Quorate running until then.</source>
            <translation>Der Lauf startet mit dem Beginn des Wartungsfensters (%1). Lassen Sie Quorate bis dahin geöffnet.</translation>
        </message>
        <message>
            <source>When it ended</source>
            <translation>Stand am Ende</translation>
        </message>
        <message>
            <source>Planned outage</source>
            <translation>Geplante Ausfallzeit</translation>
        </message>
        <message>
            <source>Working on %1</source>
            <translation>%1 ist an der Reihe</translation>
        </message>
        <message>
            <source>None</source>
            <translation>Keine</translation>
        </message>
        <message>
            <source>Save and continue</source>
            <translation>Speichern und fortfahren</translation>
        </message>
        <message>
            <source>Mark as restored</source>
            <translation>Als wiederhergestellt vermerken</translation>
        </message>
        <message>
            <source>You confirm that this was undone by hand: %1. Nothing is sent to the cluster; your name is recorded.</source>
            <translation>Sie bestätigen, dass dies von Hand zurückgenommen wurde: %1. An den Cluster wird nichts gesendet; Ihr Name wird festgehalten.</translation>
        </message>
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
            <source>List all steps</source>
            <translation>Alle Schritte auflisten</translation>
        </message>
        <message>
            <source>Steps</source>
            <translation>Schritte</translation>
        </message>
        <message>
            <source>The report is saved</source>
            <translation>Der Bericht ist gespeichert</translation>
        </message>
        <message>
            <source>Folder for the report</source>
            <translation>Ordner für den Bericht</translation>
        </message>
        <message>
            <source>Outcome</source>
            <translation>Ergebnis</translation>
        </message>
        <message>
            <source>Took</source>
            <translation>Dauerte</translation>
        </message>
        <message>
            <source>By</source>
            <translation>Von</translation>
        </message>
        <message>
            <source>Versions and packages</source>
            <translation>Versionen und Pakete</translation>
        </message>
        <message>
            <source>No run yet.</source>
            <translation>Noch kein Lauf.</translation>
        </message>
        <message>
            <source>Choose Upgrade… to begin.</source>
            <translation>Wählen Sie „Upgrade…“, um zu beginnen.</translation>
        </message>
        <message>
            <source>Run %1 can't be read. No other run can start before it is given up</source>
            <translation>Lauf %1 ist nicht lesbar. Kein anderer Lauf kann starten, bevor er aufgegeben wird</translation>
        </message>
        <message>
            <source>Give up the run…</source>
            <translation>Lauf aufgeben…</translation>
        </message>
        <message>
            <source>A run that cannot be read has to be given up first.</source>
            <translation>Ein Lauf, der nicht lesbar ist, muss zuerst aufgegeben werden.</translation>
        </message>
        <message>
            <source>Give up run %1</source>
            <translation>Lauf %1 aufgeben</translation>
        </message>
        <message>
            <source>Give it up</source>
            <translation>Aufgeben</translation>
        </message>
        <message>
            <source>What the run did on the nodes stays as it is, and it cannot be resumed. Look at each node before anything else is started.</source>
            <translation>Was der Lauf auf den Knoten getan hat, bleibt, wie es ist, und er lässt sich nicht fortsetzen. Sehen Sie sich jeden Knoten an, bevor etwas anderes gestartet wird.</translation>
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
            <source>Maintain the nodes…</source>
            <translation>Knoten warten…</translation>
        </message>
        <message>
            <source>Choose Maintain the nodes… to begin.</source>
            <translation>Wählen Sie „Knoten warten…“, um zu beginnen.</translation>
        </message>
        <message>
            <source>holds %1</source>
            <translation>hat %1</translation>
        </message>
        <message>
            <source>holds %1, not verified</source>
            <translation>hat %1, nicht geprüft</translation>
        </message>
        <message>
            <source>damaged</source>
            <translation>beschädigt</translation>
        </message>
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
            <source>step %1 on %2</source>
            <translation>Schritt %1 auf %2</translation>
        </message>
        <message>
            <source>step %1</source>
            <translation>Schritt %1</translation>
        </message>
        <message>
            <source>Still working on this page.</source>
            <translation>Auf dieser Seite wird noch gearbeitet.</translation>
        </message>
        <message>
            <source>Choose a package first.</source>
            <translation>Wählen Sie zuerst ein Paket.</translation>
        </message>
        <message>
            <source>Run the checks first.</source>
            <translation>Führen Sie zuerst die Prüfungen aus.</translation>
        </message>
        <message>
            <source>Solve the failed checks first.</source>
            <translation>Lösen Sie zuerst, was die Prüfungen bemängeln.</translation>
        </message>
        <message>
            <source>There is no plan.</source>
            <translation>Es gibt keinen Plan.</translation>
        </message>
        <message>
            <source>The simulation is still running.</source>
            <translation>Die Simulation läuft noch.</translation>
        </message>
        <message>
            <source>The simulation found a way to lose the majority. Don't use this plan.</source>
            <translation>Die Simulation fand einen Weg, die Mehrheit zu verlieren. Verwenden Sie diesen Plan nicht.</translation>
        </message>
        <message>
            <source>The simulation found a way to violate an availability rule. Do not use this plan.</source>
            <translation>Die Simulation hat einen Ablauf gefunden, der eine Verfügbarkeitsregel verletzt. Verwenden Sie diesen Plan nicht.</translation>
        </message>
        <message>
            <source>Accept each warning first.</source>
            <translation>Nehmen Sie zuerst jede Warnung in Kauf.</translation>
        </message>
        <message>
            <source>Users will be cut off. Type %1 to agree.</source>
            <translation>Benutzer werden abgeschnitten. Geben Sie %1 ein, um zuzustimmen.</translation>
        </message>
        <message>
            <source>Put the package on every node first.</source>
            <translation>Stellen Sie das Paket zuerst auf jedem Knoten bereit.</translation>
        </message>
        <message>
            <source>The check &quot;%1&quot; did not pass: %2</source>
            <translation>Die Prüfung „%1“ wurde nicht bestanden: %2</translation>
        </message>
        <message>
            <source>This cluster takes no packages</source>
            <translation>Dieser Cluster nimmt keine Pakete an</translation>
        </message>
        <message>
            <source>Its nodes are maintained without one: choose a method below.</source>
            <translation>Seine Knoten werden ohne Paket gewartet: Wählen Sie unten ein Verfahren.</translation>
        </message>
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
            <source>Staging</source>
            <translation>Bereitstellen</translation>
        </message>
        <message>
            <source>Discard</source>
            <translation>Verwerfen</translation>
        </message>
        <message>
            <source>Ends the preparation; what was chosen here is forgotten</source>
            <translation>Beendet die Vorbereitung; was hier gewählt wurde, wird vergessen</translation>
        </message>
        <message>
            <source>Show it</source>
            <translation>Zeigen</translation>
        </message>
        <message>
            <source>Choose the method</source>
            <translation>Verfahren wählen</translation>
        </message>
        <message>
            <source>Choose the package</source>
            <translation>Paket wählen</translation>
        </message>
        <message>
            <source>Run the checks</source>
            <translation>Prüfungen ausführen</translation>
        </message>
        <message>
            <source>Make the plan</source>
            <translation>Plan erstellen</translation>
        </message>
        <message>
            <source>Go to staging</source>
            <translation>Zum Bereitstellen</translation>
        </message>
        <message>
            <source>Start the run</source>
            <translation>Lauf starten</translation>
        </message>
        <message>
            <source>Start the upgrade of %1 nodes</source>
            <translation>Upgrade von %1 Knoten starten</translation>
        </message>
        <message>
            <source>Start the upgrade</source>
            <translation>Upgrade starten</translation>
        </message>
        <message>
            <source>The package is being put on the nodes</source>
            <translation>Das Paket wird auf die Knoten verteilt</translation>
        </message>
        <message>
            <source>Stop and discard</source>
            <translation>Stoppen und verwerfen</translation>
        </message>
        <message>
            <source>Continue staging</source>
            <translation>Bereitstellen fortsetzen</translation>
        </message>
        <message>
            <source>What was sent stays on the nodes; staging can resume from there later.</source>
            <translation>Was gesendet wurde, bleibt auf den Knoten; ein späteres Bereitstellen macht dort weiter.</translation>
        </message>
        <message>
            <source>Read and verify</source>
            <translation>Lesen und prüfen</translation>
        </message>
        <message>
            <source>Reading the package</source>
            <translation>Das Paket wird gelesen</translation>
        </message>
        <message>
            <source>The vendor's files, one per line. You can also drop them here.</source>
            <translation>Die Dateien des Herstellers, eine pro Zeile. Sie können sie auch hier ablegen.</translation>
        </message>
        <message>
            <source>Files</source>
            <translation>Dateien</translation>
        </message>
        <message>
            <source>The checksum of each file, as the vendor publishes it. Signed files need none.</source>
            <translation>Die Prüfsumme jeder Datei, wie der Hersteller sie veröffentlicht. Signierte Dateien brauchen keine.</translation>
        </message>
        <message>
            <source>Optional: the vendor's PGP keys or certificate, to check a signature</source>
            <translation>Optional: PGP-Schlüssel oder Zertifikat des Herstellers, um eine Signatur zu prüfen</translation>
        </message>
        <message>
            <source>Keyring</source>
            <translation>Schlüsseldatei</translation>
        </message>
        <message>
            <source>Choose a keyring…</source>
            <translation>Schlüsseldatei wählen…</translation>
        </message>
        <message>
            <source>Optional: only if the name of the first file does not contain it</source>
            <translation>Optional: nur wenn der Name der ersten Datei sie nicht enthält</translation>
        </message>
        <message>
            <source>Choose the vendor's files</source>
            <translation>Dateien des Herstellers wählen</translation>
        </message>
        <message>
            <source>Choose a keyring</source>
            <translation>Schlüsseldatei wählen</translation>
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
        <message>
            <source>Package file</source>
            <translation>Paketdatei</translation>
        </message>
        <message>
            <source>Package file; it can also be dropped here</source>
            <translation>Paketdatei; sie lässt sich auch hierher ziehen</translation>
        </message>
        <message>
            <source>What is in the package (signature checked)</source>
            <translation>Was im Paket ist (Signatur geprüft)</translation>
        </message>
        <message>
            <source>Choose a package</source>
            <translation>Paket auswählen</translation>
        </message>
        <message>
            <source>Packages (*.qpkg)</source>
            <translation>Pakete (*.qpkg)</translation>
        </message>
        <message>
            <source>Use a practice package</source>
            <translation>Übungspaket verwenden</translation>
        </message>
        <message>
            <source>Upgrades from</source>
            <translation>Upgrade von</translation>
        </message>
        <message>
            <source>Signed by</source>
            <translation>Signiert von</translation>
        </message>
        <message>
            <source>Notes</source>
            <translation>Hinweise</translation>
        </message>
        <message>
            <source>Run the checks again</source>
            <translation>Prüfungen erneut ausführen</translation>
        </message>
        <message>
            <source>The checks are being run.</source>
            <translation>Die Prüfungen laufen.</translation>
        </message>
        <message>
            <source>Asking every node again.</source>
            <translation>Jeder Knoten wird neu gefragt.</translation>
        </message>
        <message>
            <source>Check &quot;%1&quot;</source>
            <translation>Prüfung „%1“</translation>
        </message>
        <message>
            <source>Show the first</source>
            <translation>Das erste zeigen</translation>
        </message>
        <message>
            <source>Asking every node…</source>
            <translation>Jeder Knoten wird gefragt…</translation>
        </message>
        <message>
            <source>Nothing stands in the way</source>
            <translation>Nichts steht im Weg</translation>
        </message>
        <message>
            <source>One problem has to be solved first</source>
            <translation>Ein Problem muss zuerst gelöst werden</translation>
        </message>
        <message>
            <source>%1 problems have to be solved first</source>
            <translation>%1 Probleme müssen zuerst gelöst werden</translation>
        </message>
        <message>
            <source>There is one warning</source>
            <translation>Es gibt eine Warnung</translation>
        </message>
        <message>
            <source>There are %1 warnings</source>
            <translation>Es gibt %1 Warnungen</translation>
        </message>
        <message>
            <source>The package is put on the nodes later, before the start</source>
            <translation>Das Paket kommt später auf die Knoten, vor dem Start</translation>
        </message>
        <message>
            <source>Package on the nodes</source>
            <translation>Paket auf den Knoten</translation>
        </message>
        <message>
            <source>Stop staging</source>
            <translation>Bereitstellen stoppen</translation>
        </message>
        <message>
            <source>Stage now</source>
            <translation>Jetzt bereitstellen</translation>
        </message>
        <message>
            <source>Every node holds the package and has verified it.</source>
            <translation>Jeder Knoten hat das Paket und hat es geprüft.</translation>
        </message>
        <message>
            <source>The package is being copied to every node. Nothing is installed yet.</source>
            <translation>Das Paket wird auf jeden Knoten kopiert. Installiert wird noch nichts.</translation>
        </message>
        <message>
            <source>This copies the package to every node and installs nothing. You can stop at any time and resume later.</source>
            <translation>Das kopiert das Paket auf jeden Knoten und installiert nichts. Sie können jederzeit stoppen; es geht dort weiter.</translation>
        </message>
        <message>
            <source>on the node, verified</source>
            <translation>auf dem Knoten, geprüft</translation>
        </message>
        <message>
            <source>the node is verifying it</source>
            <translation>der Knoten prüft es</translation>
        </message>
    </context>
    <context>
        <name>app/quorate</name>
        <message>
            <source>The run goes on</source>
            <translation>Der Lauf geht weiter</translation>
        </message>
        <message>
            <source>The work goes on</source>
            <translation>Die Arbeit geht weiter</translation>
        </message>
        <message>
            <source>Click the icon, or start Quorate again, to see it.</source>
            <translation>Klicken Sie auf das Symbol oder starten Sie Quorate erneut, um sie zu sehen.</translation>
        </message>
        <message>
            <source>The window is only minimised. Start Quorate again to see it.</source>
            <translation>Das Fenster ist nur verkleinert. Starten Sie Quorate erneut, um es zu sehen.</translation>
        </message>
        <message>
            <source>Quorate: a run is under way</source>
            <translation>Quorate: Ein Lauf ist im Gange</translation>
        </message>
        <message>
            <source>Quorate: an action is under way</source>
            <translation>Quorate: Eine Aktion ist im Gange</translation>
        </message>
        <message>
            <source>Quorate: a run is waiting for you</source>
            <translation>Quorate: Ein Lauf wartet auf Sie</translation>
        </message>
        <message>
            <source>Waiting for the keychain; it may be asking to be unlocked…</source>
            <translation>Warten auf den Schlüsselbund; vielleicht möchte er entsperrt werden…</translation>
        </message>
    </context>
    <context>
        <name>core/base</name>
        <message>
            <source>The answer is larger than %1 bytes</source>
            <translation>Die Antwort ist größer als %1 Bytes</translation>
        </message>
        <message>
            <source>The answer is nested deeper than %1 or has more than %2 values</source>
            <translation>Die Antwort ist tiefer als %1 verschachtelt oder hat mehr als %2 Werte</translation>
        </message>
        <message>
            <source>Not JSON at byte %1: %2</source>
            <translation>Kein JSON bei Byte %1: %2</translation>
        </message>
        <message>
            <source>The answer is JSON, but not an object</source>
            <translation>Die Antwort ist JSON, aber kein Objekt</translation>
        </message>
        <message>
            <source>Field &quot;%1&quot;: expected %2</source>
            <translation>Feld „%1“: erwartet wird %2</translation>
        </message>
        <message>
            <source>a text</source>
            <translation>ein Text</translation>
        </message>
        <message>
            <source>a shorter text</source>
            <translation>ein kürzerer Text</translation>
        </message>
        <message>
            <source>a whole number</source>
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
            <translation>eine Zeit nach ISO 8601</translation>
        </message>
        <message>
            <source>a list of texts</source>
            <translation>eine Liste von Texten</translation>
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
            <source>%1 cannot be read: %2</source>
            <translation>%1 ist nicht lesbar: %2</translation>
        </message>
        <message>
            <source>Check the path and your rights</source>
            <translation>Prüfen Sie den Pfad und Ihre Rechte</translation>
        </message>
        <message>
            <source>Cannot write %1: %2</source>
            <translation>%1 lässt sich nicht schreiben: %2</translation>
        </message>
        <message>
            <source>Choose another place, or make room</source>
            <translation>Wählen Sie einen anderen Ort oder schaffen Sie Platz</translation>
        </message>
        <message>
            <source>it is not a regular file</source>
            <translation>es ist keine gewöhnliche Datei</translation>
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
            <source>Name the right file</source>
            <translation>Nennen Sie die richtige Datei</translation>
        </message>
        <message>
            <source>something other than a regular file is there</source>
            <translation>dort liegt etwas, das keine gewöhnliche Datei ist</translation>
        </message>
        <message>
            <source>%1 already exists with different contents</source>
            <translation>%1 gibt es schon, mit anderem Inhalt</translation>
        </message>
        <message>
            <source>Choose another place, or move it away first</source>
            <translation>Wählen Sie einen anderen Ort, oder verschieben Sie die Datei vorher</translation>
        </message>
        <message>
            <source>The request was cancelled</source>
            <translation>Die Anfrage wurde abgebrochen</translation>
        </message>
        <message>
            <source>after %1 attempts</source>
            <translation>nach %1 Versuchen</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not an ISO 8601 time</source>
            <translation>„%1“ ist keine Zeit nach ISO 8601</translation>
        </message>
        <message>
            <source>Write it with its zone, for example 2026-11-21T10:04:05Z</source>
            <translation>Schreiben Sie sie mit Zeitzone, zum Beispiel 2026-11-21T10:04:05Z</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not a version</source>
            <translation>„%1“ ist keine Version</translation>
        </message>
        <message>
            <source>Write it as major.minor.patch, for example 14.2.0</source>
            <translation>Schreiben Sie sie als major.minor.patch, zum Beispiel 14.2.0</translation>
        </message>
    </context>
    <context>
        <name>core/certificate</name>
        <message>
            <source>%1 others</source>
            <translation>%1 weitere</translation>
        </message>
        <message>
            <source>The chain served here differs from %1</source>
            <translation>Hier wird eine andere Kette ausgeliefert als von %1</translation>
        </message>
        <message>
            <source>The certificate served here differs from %1</source>
            <translation>Hier wird ein anderes Zertifikat ausgeliefert als von %1</translation>
        </message>
        <message>
            <source>Install the same on all of them</source>
            <translation>Installieren Sie auf allen dasselbe</translation>
        </message>
        <message>
            <source>Its certificate cannot be read</source>
            <translation>Sein Zertifikat kann nicht gelesen werden</translation>
        </message>
        <message>
            <source>Not all certificates were checked</source>
            <translation>Nicht alle Zertifikate wurden geprüft</translation>
        </message>
        <message>
            <source>Certificate of %1 expires</source>
            <translation>Zertifikat von %1 läuft ab</translation>
        </message>
        <message>
            <source>Issued by %1
Served by %2</source>
            <translation>Ausgestellt von %1
Ausgeliefert von %2</translation>
        </message>
        <message>
            <source> (it is at %1)</source>
            <translation> (es liegt unter %1)</translation>
        </message>
        <message>
            <source>%1 was issued by %2, whose certificate is missing</source>
            <translation>%1 wurde von %2 ausgestellt, dessen Zertifikat fehlt</translation>
        </message>
        <message>
            <source>Add it after the others%1, or trust it if it is your own root</source>
            <translation>Fügen Sie es hinter den anderen an%1, oder vertrauen Sie ihm, wenn es Ihr eigenes Stammzertifikat ist</translation>
        </message>
        <message>
            <source>Add it after the server's certificate%1</source>
            <translation>Fügen Sie es hinter dem Zertifikat des Servers an%1</translation>
        </message>
        <message>
            <source>%1 more</source>
            <translation>%1 mehr</translation>
        </message>
        <message>
            <source>It is for %1, not for %2</source>
            <translation>Es gilt für %1, nicht für %2</translation>
        </message>
        <message>
            <source>Have one issued that names %1</source>
            <translation>Lassen Sie eines ausstellen, das %1 nennt</translation>
        </message>
        <message>
            <source>%1 may not issue certificates for servers</source>
            <translation>%1 darf keine Zertifikate für Server ausstellen</translation>
        </message>
        <message>
            <source>Have the certificate issued by an authority that may</source>
            <translation>Lassen Sie das Zertifikat von einer Zertifizierungsstelle ausstellen, die das darf</translation>
        </message>
        <message>
            <source>The certificate of %1 is not for a server</source>
            <translation>Das Zertifikat von %1 ist nicht für einen Server</translation>
        </message>
        <message>
            <source>Have one issued with the extended key usage &quot;serverAuth&quot;</source>
            <translation>Lassen Sie eines mit der erweiterten Schlüsselverwendung „serverAuth“ ausstellen</translation>
        </message>
        <message>
            <source>The certificate of %1 expired on %2</source>
            <translation>Das Zertifikat von %1 ist am %2 abgelaufen</translation>
        </message>
        <message>
            <source>Renew it</source>
            <translation>Erneuern Sie es</translation>
        </message>
        <message>
            <source>Replace it with the authority's current one</source>
            <translation>Setzen Sie das jetzige der Zertifizierungsstelle an seine Stelle</translation>
        </message>
        <message>
            <source>The certificate of %1 is valid only from %2</source>
            <translation>Das Zertifikat von %1 gilt erst ab %2</translation>
        </message>
        <message>
            <source>Wait until then; if that has passed, correct the clock</source>
            <translation>Warten Sie bis dahin; ist der Zeitpunkt schon vorbei, stellen Sie die Uhr richtig</translation>
        </message>
        <message>
            <source>%1 vouches for itself</source>
            <translation>%1 bürgt für sich selbst</translation>
        </message>
        <message>
            <source>Have an authority sign it, or let every client trust it</source>
            <translation>Lassen Sie es von einer Zertifizierungsstelle signieren oder lassen Sie jeden Client ihm vertrauen</translation>
        </message>
        <message>
            <source>The root %1 is not trusted</source>
            <translation>Dem Stammzertifikat %1 wird nicht vertraut</translation>
        </message>
        <message>
            <source>Trust it if it is your own</source>
            <translation>Vertrauen Sie ihm, wenn es Ihr eigenes ist</translation>
        </message>
        <message>
            <source>%1 may not issue certificates</source>
            <translation>%1 darf keine Zertifikate ausstellen</translation>
        </message>
        <message>
            <source>There are more authorities below %1 than it allows</source>
            <translation>Unter %1 stehen mehr Zertifizierungsstellen, als es erlaubt</translation>
        </message>
        <message>
            <source>Have the certificate issued by one that is nearer to it</source>
            <translation>Lassen Sie das Zertifikat von einer ausstellen, die ihm näher ist</translation>
        </message>
        <message>
            <source>%1 was not signed by the %2 that is here</source>
            <translation>%1 wurde nicht von dem %2 signiert, das hier vorliegt</translation>
        </message>
        <message>
            <source>Take the certificate of the authority that did sign it</source>
            <translation>Nehmen Sie das Zertifikat der Zertifizierungsstelle, die es signiert hat</translation>
        </message>
        <message>
            <source>Have it reissued without this</source>
            <translation>Lassen Sie es ohne dies neu ausstellen</translation>
        </message>
        <message>
            <source>The key of %1 is weak: %2</source>
            <translation>Der Schlüssel von %1 ist schwach: %2</translation>
        </message>
        <message>
            <source>Make a new one, RSA 2048 or EC P-256 at least</source>
            <translation>Erzeugen Sie einen neuen, mindestens RSA 2048 oder EC P-256</translation>
        </message>
        <message>
            <source>The signature of %1 is weak: %2</source>
            <translation>Die Signatur von %1 ist schwach: %2</translation>
        </message>
        <message>
            <source>Have it reissued with SHA-256</source>
            <translation>Lassen Sie es mit SHA-256 neu ausstellen</translation>
        </message>
        <message>
            <source>The private key does not match %1</source>
            <translation>Der private Schlüssel gehört nicht zu %1</translation>
        </message>
        <message>
            <source>Use the key its signing request was made with</source>
            <translation>Nehmen Sie den Schlüssel, mit dem die Zertifikatsanforderung erstellt wurde</translation>
        </message>
        <message>
            <source>%1 is an authority, which no server should be</source>
            <translation>%1 ist eine Zertifizierungsstelle, was kein Server sein sollte</translation>
        </message>
        <message>
            <source>Have a certificate issued for the server alone</source>
            <translation>Lassen Sie ein Zertifikat nur für den Server ausstellen</translation>
        </message>
        <message>
            <source>It names %1 only in its CN, which clients no longer read</source>
            <translation>Es nennt %1 nur im CN, den Clients nicht mehr lesen</translation>
        </message>
        <message>
            <source>Have one issued that has it as subject alternative name</source>
            <translation>Lassen Sie eines ausstellen, das ihn als alternativen Namen (SAN) enthält</translation>
        </message>
        <message>
            <source>The authority %1 expires on %2, before the server's certificate</source>
            <translation>Die Zertifizierungsstelle %1 läuft am %2 ab, vor dem Zertifikat des Servers</translation>
        </message>
        <message>
            <source>Renew both by then</source>
            <translation>Erneuern Sie bis dahin beide</translation>
        </message>
        <message>
            <source>The certificates are not in the order in which a server sends them</source>
            <translation>Die Zertifikate stehen nicht in der Reihenfolge, in der ein Server sie sendet</translation>
        </message>
        <message>
            <source>Put the server's first, then each issuer in order</source>
            <translation>Setzen Sie das des Servers an den Anfang und hinter jedes seinen Aussteller</translation>
        </message>
        <message>
            <source>The chain does not need %1 from %2, whose expiry date is %3, but older clients may rely on it</source>
            <translation>Die Kette benötigt %1 von %2 (Ablaufdatum %3) nicht, aber ältere Clients sind möglicherweise darauf angewiesen</translation>
        </message>
        <message>
            <source>Remove or replace it</source>
            <translation>Entfernen oder ersetzen Sie es</translation>
        </message>
        <message>
            <source>There is a private key, but no certificate</source>
            <translation>Es gibt einen privaten Schlüssel, aber kein Zertifikat</translation>
        </message>
        <message>
            <source>Add the certificate that belongs to it</source>
            <translation>Fügen Sie das Zertifikat hinzu, das zu ihm gehört</translation>
        </message>
        <message>
            <source>The folder %1 is empty or cannot be read</source>
            <translation>Der Ordner %1 ist leer oder nicht lesbar</translation>
        </message>
        <message>
            <source>Only the first %1 entries of %2 are read</source>
            <translation>Nur die ersten %1 Einträge von %2 werden gelesen</translation>
        </message>
        <message>
            <source>Read fewer at once</source>
            <translation>Lesen Sie weniger auf einmal</translation>
        </message>
        <message>
            <source>%1 holds no certificate to trust</source>
            <translation>%1 enthält kein Zertifikat, dem zu vertrauen wäre</translation>
        </message>
        <message>
            <source>Name the file with the authority's certificate</source>
            <translation>Nennen Sie die Datei mit dem Zertifikat der Zertifizierungsstelle</translation>
        </message>
        <message>
            <source>A certificate in the key store is damaged</source>
            <translation>Ein Zertifikat im Schlüsselspeicher ist beschädigt</translation>
        </message>
        <message>
            <source>Get it again from its source</source>
            <translation>Beschaffen Sie es erneut von seiner Quelle</translation>
        </message>
        <message>
            <source>The key store is damaged or incomplete</source>
            <translation>Der Schlüsselspeicher ist beschädigt oder unvollständig</translation>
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
            <source>There are %1 server certificates, and only %2 was checked</source>
            <translation>Es gibt %1 Serverzertifikate, und nur %2 wurde geprüft</translation>
        </message>
        <message>
            <source>To check another one, name its host or supply it alone</source>
            <translation>Um ein anderes zu prüfen, nennen Sie seinen Host oder übergeben Sie es allein</translation>
        </message>
        <message>
            <source>Copy the whole text again from its source</source>
            <translation>Kopieren Sie den ganzen Text noch einmal von dort, woher er kam</translation>
        </message>
        <message>
            <source>Part of it is cut off</source>
            <translation>Ein Teil davon ist abgeschnitten</translation>
        </message>
        <message>
            <source>A block of the text has no end</source>
            <translation>Ein Block des Textes hat kein Ende</translation>
        </message>
        <message>
            <source>The block %1 is damaged</source>
            <translation>Der Block %1 ist beschädigt</translation>
        </message>
        <message>
            <source>The block %1 holds neither a certificate nor a private key</source>
            <translation>Der Block %1 enthält weder ein Zertifikat noch einen privaten Schlüssel</translation>
        </message>
        <message>
            <source>Leave it out, or look for the right file</source>
            <translation>Lassen Sie ihn weg oder suchen Sie die richtige Datei</translation>
        </message>
        <message>
            <source>This is a signing request, not a certificate</source>
            <translation>Das ist eine Zertifikatsanforderung, kein Zertifikat</translation>
        </message>
        <message>
            <source>Send it to the authority, and take what comes back</source>
            <translation>Senden Sie sie an die Zertifizierungsstelle und nehmen Sie, was zurückkommt</translation>
        </message>
        <message>
            <source>A private key is of a kind that is not known here</source>
            <translation>Ein privater Schlüssel ist von einer Art, die hier nicht bekannt ist</translation>
        </message>
        <message>
            <source>Use one of RSA, EC or Ed25519</source>
            <translation>Verwenden Sie RSA, EC oder Ed25519</translation>
        </message>
        <message>
            <source>private key</source>
            <translation>privater Schlüssel</translation>
        </message>
        <message>
            <source>The %1 is encrypted</source>
            <translation>Verschlüsselt: %1</translation>
        </message>
        <message>
            <source>Give its password</source>
            <translation>Geben Sie das Passwort an</translation>
        </message>
        <message>
            <source>The password does not open the %1</source>
            <translation>Das Passwort öffnet dies nicht: %1</translation>
        </message>
        <message>
            <source>Enter the one it was encrypted with</source>
            <translation>Geben Sie das an, mit dem verschlüsselt wurde</translation>
        </message>
        <message>
            <source>Only the first %1 certificates and %2 keys are read</source>
            <translation>Nur die ersten %1 Zertifikate und %2 Schlüssel werden gelesen</translation>
        </message>
        <message>
            <source>It is encrypted with a cipher that is broken and that new programs refuse</source>
            <translation>Es ist mit einem Verfahren verschlüsselt, das gebrochen ist und das neue Programme ablehnen</translation>
        </message>
        <message>
            <source>Export it again with a modern one, such as AES-256</source>
            <translation>Exportieren Sie es noch einmal mit einem heutigen, etwa AES-256</translation>
        </message>
        <message>
            <source>Its password is hashed with more than %1 rounds</source>
            <translation>Sein Passwort wird in mehr als %1 Runden bearbeitet</translation>
        </message>
        <message>
            <source>Export it again with fewer</source>
            <translation>Exportieren Sie es noch einmal mit weniger</translation>
        </message>
        <message>
            <source>name not covered</source>
            <translation>Name nicht abgedeckt</translation>
        </message>
        <message>
            <source>not checked, because it does not answer</source>
            <translation>nicht geprüft, weil er nicht antwortet</translation>
        </message>
        <message>
            <source>cannot be verified without %1</source>
            <translation>kann ohne %1 nicht geprüft werden</translation>
        </message>
        <message>
            <source>Both chains name %1 as their root, but that cannot be verified without its certificate</source>
            <translation>Beide Ketten nennen %1 als Wurzel, aber ohne deren Zertifikat lässt sich das nicht prüfen</translation>
        </message>
        <message>
            <source>trusted by system roots</source>
            <translation>vertraut durch die Stammzertifikate des Systems</translation>
        </message>
        <message>
            <source>trusted by whoever trusts %1</source>
            <translation>vertraut, wer %1 vertraut</translation>
        </message>
        <message>
            <source>trusted as it is now: by clients that trust %1</source>
            <translation>vertraut, wer auch jetzt vertraut: wer %1 vertraut</translation>
        </message>
        <message>
            <source>clients will stop trusting it unless they trust %1</source>
            <translation>alle, die jetzt vertrauen, hören damit auf, außer wer %1 vertraut</translation>
        </message>
        <message>
            <source>The new %1 is not the one in use today, despite its name; clients must be given the new one</source>
            <translation>Die neue CA %1 ist trotz ihres Namens nicht die heute verwendete; die Clients müssen die neue erhalten</translation>
        </message>
        <message>
            <source>Clients that trust only %1 will reject it</source>
            <translation>Clients, die nur %1 vertrauen, werden es ablehnen</translation>
        </message>
        <message>
            <source>%1 from %2 will not be served, because it has expired or belongs to another chain</source>
            <translation>%1 von %2 wird nicht ausgeliefert, weil es abgelaufen ist oder zu einer anderen Kette gehört</translation>
        </message>
        <message>
            <source>The cross-certificate for %1 is served today but is missing here; clients that trust only %2 need it</source>
            <translation>Das Cross-Zertifikat für %1 wird heute ausgeliefert, fehlt hier aber; Clients, die nur %2 vertrauen, benötigen es</translation>
        </message>
        <message>
            <source>%1 serves both an EC and an RSA certificate, and only one is being replaced</source>
            <translation>%1 liefert ein EC- und ein RSA-Zertifikat aus, und nur eines wird ersetzt</translation>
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
            <source>%1 is not its CN, which this product asks for</source>
            <translation>%1 ist nicht sein CN, den dieses Produkt verlangt</translation>
        </message>
        <message>
            <source>%1 is missing: %2 will see a name error</source>
            <translation>%1 fehlt: %2 sehen einen Namensfehler</translation>
        </message>
        <message>
            <source>The present certificate is also for %1, this one is not</source>
            <translation>Das jetzige Zertifikat gilt auch für %1, dieses nicht</translation>
        </message>
        <message>
            <source>It expires on %1, earlier than what %2 serves now (%3)</source>
            <translation>Es läuft am %1 ab, früher als das, was %2 jetzt ausliefert (%3)</translation>
        </message>
        <message>
            <source>shares the present certificate: import it there too</source>
            <translation>hat dasselbe Zertifikat wie jetzt: Importieren Sie es auch dort</translation>
        </message>
        <message>
            <source>shares the present certificate, and its name is not covered</source>
            <translation>hat dasselbe Zertifikat wie jetzt, und sein Name ist nicht abgedeckt</translation>
        </message>
        <message>
            <source>%1 shares the present certificate and needs the new one too</source>
            <translation>%1 hat dasselbe Zertifikat wie jetzt und braucht das neue auch</translation>
        </message>
        <message>
            <source>%1 by %2 until %3, chain of %4, SHA-256 %5</source>
            <translation>%1 von %2 bis %3, Kette aus %4, SHA-256 %5</translation>
        </message>
        <message>
            <source>%1, public half %2…</source>
            <translation>%1, öffentliche Hälfte %2…</translation>
        </message>
        <message>
            <source>%1: stays %2</source>
            <translation>%1: bleibt %2</translation>
        </message>
        <message>
            <source>There is no certificate for a server in it</source>
            <translation>Darin ist kein Zertifikat für einen Server</translation>
        </message>
        <message>
            <source>The private key of %1 is missing; add its file</source>
            <translation>Der private Schlüssel von %1 fehlt; fügen Sie seine Datei hinzu</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not allowed in a certificate</source>
            <translation>„%1“ kann nicht in einem Zertifikat stehen</translation>
        </message>
        <message>
            <source>Write a DNS name, or an address like 10.0.0.1 or fd00::1</source>
            <translation>Schreiben Sie einen DNS-Namen oder eine Adresse wie 10.0.0.1 oder fd00::1</translation>
        </message>
        <message>
            <source>There is no kind of key &quot;%1&quot;</source>
            <translation>Die Schlüsselart „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>Use ec, ec-p384, rsa, rsa-3072 or rsa-4096</source>
            <translation>Verwenden Sie ec, ec-p384, rsa, rsa-3072 oder rsa-4096</translation>
        </message>
        <message>
            <source>The first name has more than %1 letters</source>
            <translation>Der erste Name hat mehr als %1 Zeichen</translation>
        </message>
        <message>
            <source>Write a shorter one first</source>
            <translation>Schreiben Sie zuerst einen kürzeren</translation>
        </message>
        <message>
            <source>OpenSSL could not create the request</source>
            <translation>OpenSSL erstellt die Anforderung nicht</translation>
        </message>
        <message>
            <source>The key cannot be encrypted</source>
            <translation>Der Schlüssel lässt sich nicht verschlüsseln</translation>
        </message>
        <message>
            <source>Give a passphrase for it</source>
            <translation>Geben Sie eine Passphrase dafür an</translation>
        </message>
        <message>
            <source>A CRL or OCSP response lists %1 as revoked, but its signature could not be verified</source>
            <translation>Eine CRL oder OCSP-Antwort führt %1 als widerrufen, aber ihre Signatur konnte nicht geprüft werden</translation>
        </message>
        <message>
            <source>Add the issuer's certificate, or ask the CA</source>
            <translation>Fügen Sie das Zertifikat des Ausstellers hinzu, oder fragen Sie die CA</translation>
        </message>
        <message>
            <source>The certificate of %1 was revoked on %2</source>
            <translation>Das Zertifikat von %1 wurde am %2 widerrufen</translation>
        </message>
        <message>
            <source>Replace it, using a new key</source>
            <translation>Ersetzen Sie es, und verwenden Sie einen neuen Schlüssel</translation>
        </message>
        <message>
            <source>The CRL or OCSP response for %1 expired on %2</source>
            <translation>Die CRL oder OCSP-Antwort für %1 ist am %2 abgelaufen</translation>
        </message>
        <message>
            <source>Get a current one from the CA</source>
            <translation>Beschaffen Sie eine aktuelle von der CA</translation>
        </message>
        <message>
            <source>still waiting for %1</source>
            <translation>%1 stehen noch aus</translation>
        </message>
        <message>
            <source>Not checked: %1 (%2).</source>
            <translation>Nicht geprüft: %1 (%2).</translation>
        </message>
        <message>
            <source>No certificate was checked.</source>
            <translation>Es wurde kein Zertifikat geprüft.</translation>
        </message>
        <message>
            <source>Certificates checked: %1.</source>
            <translation>Geprüfte Zertifikate: %1.</translation>
        </message>
        <message>
            <source>Expired: %1.</source>
            <translation>Abgelaufen: %1.</translation>
        </message>
        <message>
            <source>Revoked: %1.</source>
            <translation>Widerrufen: %1.</translation>
        </message>
        <message>
            <source>Not yet valid: %1.</source>
            <translation>Noch nicht gültig: %1.</translation>
        </message>
        <message>
            <source>Not trusted: %1.</source>
            <translation>Nicht vertrauenswürdig: %1.</translation>
        </message>
        <message>
            <source>Expiring soon: %1.</source>
            <translation>Laufen bald ab: %1.</translation>
        </message>
        <message>
            <source>None expires before %1.</source>
            <translation>Keines läuft vor dem %1 ab.</translation>
        </message>
        <message>
            <source>None expires soon.</source>
            <translation>Keines läuft bald ab.</translation>
        </message>
        <message>
            <source>Root not available, so its expiry is unknown: %1.</source>
            <translation>Stammzertifikat nicht verfügbar, sein Ablaufdatum ist daher unbekannt: %1.</translation>
        </message>
        <message>
            <source>Trusted as a TLS server</source>
            <translation>Als TLS-Server vertraut</translation>
        </message>
        <message>
            <source>Trusted as a TLS server for %1</source>
            <translation>Als TLS-Server für %1 vertrauenswürdig</translation>
        </message>
        <message>
            <source>Not trusted as a TLS server</source>
            <translation>Als TLS-Server nicht vertraut</translation>
        </message>
        <message>
            <source>Not trusted as a TLS server for %1</source>
            <translation>Als TLS-Server für %1 nicht vertrauenswürdig</translation>
        </message>
        <message>
            <source>It cannot be applied.</source>
            <translation>Es kann nicht angewendet werden.</translation>
        </message>
        <message>
            <source>It can be applied, but clients of %1 of %2 endpoints will reject it.</source>
            <translation>Es kann angewendet werden, aber die Clients von %1 der %2 Endpunkte werden es ablehnen.</translation>
        </message>
        <message>
            <source>It can be applied, but read the warnings first.</source>
            <translation>Es kann angewendet werden, aber lesen Sie zuerst die Warnungen.</translation>
        </message>
        <message>
            <source>It can be applied.</source>
            <translation>Es kann angewendet werden.</translation>
        </message>
        <message>
            <source>It is over %1 MB, too large for a certificate</source>
            <translation>Es hat mehr als %1 MB; so groß ist kein Zertifikat</translation>
        </message>
        <message>
            <source>Look for the right file</source>
            <translation>Suchen Sie die richtige Datei</translation>
        </message>
        <message>
            <source>There is neither a certificate nor a key in it</source>
            <translation>Darin ist weder ein Zertifikat noch ein Schlüssel</translation>
        </message>
        <message>
            <source>Use a file in PEM, DER, PKCS#7, PKCS#12, JKS, JCEKS or ZIP format</source>
            <translation>Verwenden Sie eine Datei im Format PEM, DER, PKCS#7, PKCS#12, JKS, JCEKS oder ZIP</translation>
        </message>
        <message>
            <source>Its contents are nested too deeply</source>
            <translation>Der Inhalt ist zu tief verschachtelt</translation>
        </message>
        <message>
            <source>Unpack it first</source>
            <translation>Entpacken Sie die Datei zuerst</translation>
        </message>
        <message>
            <source>It mixes text with binary data that was not read</source>
            <translation>Die Datei mischt Text mit Binärdaten, die nicht gelesen wurden</translation>
        </message>
        <message>
            <source>Unpack it, or keep them in separate files</source>
            <translation>Entpacken Sie sie, oder verwenden Sie getrennte Dateien</translation>
        </message>
        <message>
            <source>The archive is too large to read in full</source>
            <translation>Das Archiv ist zu groß, um es ganz zu lesen</translation>
        </message>
        <message>
            <source>The entry %1 is encrypted or damaged</source>
            <translation>Der Eintrag %1 ist verschlüsselt oder beschädigt</translation>
        </message>
        <message>
            <source>The archive is damaged or incomplete</source>
            <translation>Das Archiv ist beschädigt oder unvollständig</translation>
        </message>
        <message>
            <source>unknown key</source>
            <translation>unbekannter Schlüssel</translation>
        </message>
        <message>
            <source>(without a name)</source>
            <translation>(ohne Namen)</translation>
        </message>
        <message>
            <source>%1 (self-signed, expires %2, SHA-256 %3)</source>
            <translation>%1 (selbstsigniert, läuft ab am %2, SHA-256 %3)</translation>
        </message>
        <message>
            <source>%1 (issued by %2, expires %3, SHA-256 %4)</source>
            <translation>%1 (ausgestellt von %2, läuft ab am %3, SHA-256 %4)</translation>
        </message>
    </context>
    <context>
        <name>core/domain</name>
        <message>
            <source>is drained</source>
            <translation>ist geräumt</translation>
        </message>
        <message>
            <source>{node} is asked to drain: it hands its work to the other nodes and takes no new users until it is resumed. It stays up, but does not count as ready.</source>
            <translation>{node} soll geräumt werden: Er gibt seine Arbeit an die anderen Knoten ab und nimmt keine neuen Benutzer an, bis er freigegeben wird. Er läuft weiter, zählt aber nicht als bereit.</translation>
        </message>
        <message>
            <source>Drain {node}: move its work to the other nodes and let it take no more.</source>
            <translation>Räumen Sie {node}: Verlagern Sie seine Arbeit auf die anderen Knoten und lassen Sie ihn keine neue annehmen.</translation>
        </message>
        <message>
            <source>Is {node} drained?</source>
            <translation>Ist {node} geräumt?</translation>
        </message>
        <message>
            <source>{node} is asked to take part again: it takes users and counts as ready.</source>
            <translation>{node} soll wieder mitarbeiten: Er nimmt Benutzer an und zählt als bereit.</translation>
        </message>
        <message>
            <source>Let {node} take work again.</source>
            <translation>Lassen Sie {node} wieder Arbeit annehmen.</translation>
        </message>
        <message>
            <source>Does {node} take work again?</source>
            <translation>Nimmt {node} wieder Arbeit an?</translation>
        </message>
        <message>
            <source>{node} is asked to drain and restart. Users of this node are moved to the others; it comes back by itself.</source>
            <translation>{node} soll geräumt werden und neu starten. Die Benutzer dieses Knotens ziehen auf die anderen um; er kommt von selbst wieder.</translation>
        </message>
        <message>
            <source>Nothing here can restart the machine: you reboot {node} by hand (its console, IPMI, ssh). Quorate sends nothing. It keeps the others from working on this cluster, and watches until {node} has gone and is ready again, each for up to 15 minutes.</source>
            <translation>Nichts hier kann die Maschine neu starten: Sie starten {node} von Hand neu (Konsole, IPMI, ssh). Quorate sendet nichts. Es hält die anderen von der Arbeit an diesem Cluster ab und beobachtet, bis {node} weg und wieder bereit ist, jeweils bis zu 15 Minuten.</translation>
        </message>
        <message>
            <source>Restart {node} in good order (not by switching it off), and wait until it answers.</source>
            <translation>Starten Sie {node} geordnet neu (nicht durch Ausschalten) und warten Sie, bis er antwortet.</translation>
        </message>
        <message>
            <source>Has {node} restarted, and does it answer again?</source>
            <translation>Hat {node} neu gestartet, und antwortet er wieder?</translation>
        </message>
        <message>
            <source>Shut down</source>
            <translation>Herunterfahren</translation>
        </message>
        <message>
            <source>is shut down</source>
            <translation>wird heruntergefahren</translation>
        </message>
        <message>
            <source>{node} is asked to drain and switch itself off. It does not come back by itself: somebody has to start it.</source>
            <translation>{node} soll geräumt werden und sich ausschalten. Er kommt nicht von selbst wieder: Jemand muss ihn starten.</translation>
        </message>
        <message>
            <source>Nothing here can switch the machine off: you shut {node} down by hand (its console, IPMI, ssh). Quorate sends nothing. It keeps the others from working on this cluster, and watches until {node} is gone, for up to 15 minutes. It does not come back by itself.</source>
            <translation>Nichts hier kann die Maschine ausschalten: Sie fahren {node} von Hand herunter (Konsole, IPMI, ssh). Quorate sendet nichts. Es hält die anderen von der Arbeit an diesem Cluster ab und beobachtet bis zu 15 Minuten lang, bis {node} weg ist. Er kommt nicht von selbst wieder.</translation>
        </message>
        <message>
            <source>Shut {node} down in good order.</source>
            <translation>Fahren Sie {node} geordnet herunter.</translation>
        </message>
        <message>
            <source>Is {node} off?</source>
            <translation>Ist {node} aus?</translation>
        </message>
        <message>
            <source>Stage package {package}</source>
            <translation>Paket {package} bereitstellen</translation>
        </message>
        <message>
            <source>Copy the package {package} to {node} and compare its SHA-256 with the plan.</source>
            <translation>Kopieren Sie das Paket {package} auf {node} und vergleichen Sie seinen SHA-256 mit dem Plan.</translation>
        </message>
        <message>
            <source>Is {package} on {node}, with the same SHA-256?</source>
            <translation>Liegt {package} auf {node}, mit demselben SHA-256?</translation>
        </message>
        <message>
            <source>Install package {package}</source>
            <translation>Paket {package} installieren</translation>
        </message>
        <message>
            <source>In the administration console of {node}, open the upgrade page, choose {package}, accept the licence and wait until the installation ends. Do not restart yet.</source>
            <translation>Öffnen Sie in der Verwaltungskonsole von {node} die Upgrade-Seite, wählen Sie {package}, nehmen Sie die Lizenz an und warten Sie, bis die Installation endet. Starten Sie noch nicht neu.</translation>
        </message>
        <message>
            <source>Did the installation of {package} on {node} end without an error?</source>
            <translation>Endete die Installation von {package} auf {node} ohne Fehler?</translation>
        </message>
        <message>
            <source>Look for updates</source>
            <translation>Nach Aktualisierungen suchen</translation>
        </message>
        <message>
            <source>In the administration console of {node}, open the online updates page and look for updates. Do not install yet.</source>
            <translation>Öffnen Sie in der Verwaltungskonsole von {node} die Seite für Online-Aktualisierungen und suchen Sie nach Aktualisierungen. Installieren Sie noch nicht.</translation>
        </message>
        <message>
            <source>Have you looked for updates on {node}?</source>
            <translation>Haben Sie auf {node} nach Aktualisierungen gesucht?</translation>
        </message>
        <message>
            <source>Install updates</source>
            <translation>Aktualisierungen installieren</translation>
        </message>
        <message>
            <source>In the administration console of {node}, install the online updates that it offers. Do not restart yet.</source>
            <translation>Installieren Sie in der Verwaltungskonsole von {node} die angebotenen Online-Aktualisierungen. Starten Sie noch nicht neu.</translation>
        </message>
        <message>
            <source>Are the updates installed on {node}, or were there none?</source>
            <translation>Sind die Aktualisierungen auf {node} installiert, oder gab es keine?</translation>
        </message>
        <message>
            <source>Take and download a backup</source>
            <translation>Sicherung erstellen und herunterladen</translation>
        </message>
        <message>
            <source>Make a backup on {node} and download it together with its backup key to a safe place.</source>
            <translation>Erstellen Sie auf {node} eine Sicherung und laden Sie sie zusammen mit ihrem Schlüssel an einen sicheren Ort herunter.</translation>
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
            <source>Did the command end without an error?</source>
            <translation>Endete der Befehl ohne Fehler?</translation>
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
            <source>{node} is asked to start its service {service}.</source>
            <translation>{node} soll seinen Dienst {service} starten.</translation>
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
            <source>does not serve</source>
            <translation>ist außer Betrieb</translation>
        </message>
        <message>
            <source>{node} is asked to stop its service {service}. Users of that service on this node are cut off.</source>
            <translation>{node} soll seinen Dienst {service} stoppen. Benutzer dieses Dienstes auf diesem Knoten werden abgeschnitten.</translation>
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
            <translation>Schritt von Hand</translation>
        </message>
        <message>
            <source>{node} takes no new work until it is resumed. What runs there stays, and it still votes.</source>
            <translation>{node} nimmt keine neue Arbeit an, bis er freigegeben wird. Was dort läuft, bleibt, und er stimmt weiter mit ab.</translation>
        </message>
        <message>
            <source>Let {node} take no new work; leave what runs there.</source>
            <translation>Lassen Sie {node} keine neue Arbeit annehmen; lassen Sie, was dort läuft.</translation>
        </message>
        <message>
            <source>Does {node} take no new work?</source>
            <translation>Nimmt {node} keine neue Arbeit an?</translation>
        </message>
        <message>
            <source>Redeploy {kind} {namespace}/{name}</source>
            <translation>{kind} {namespace}/{name} neu ausrollen</translation>
        </message>
        <message>
            <source>Every instance of {namespace}/{name} is restarted, a few at a time, as the workload specifies. Its users may have to reconnect.</source>
            <translation>Jede Instanz von {namespace}/{name} wird neu gestartet, einige auf einmal, wie es der Workload selbst vorgibt. Seine Benutzer müssen sich vielleicht neu verbinden.</translation>
        </message>
        <message>
            <source>Redeploy the {kind} {namespace}/{name} and wait until it is complete.</source>
            <translation>Rollen Sie {kind} {namespace}/{name} neu aus und warten Sie, bis es fertig ist.</translation>
        </message>
        <message>
            <source>Are all instances of {name} new and ready?</source>
            <translation>Sind alle Instanzen von {name} neu und bereit?</translation>
        </message>
        <message>
            <source>Write down which server is the master. In the administration console of each slave, set the replication to stand-alone; then do the same on the master.</source>
            <translation>Notieren Sie, welcher Server der Master ist. Stellen Sie in der Verwaltungskonsole jedes Slaves die Replikation auf eigenständig; dann ebenso auf dem Master.</translation>
        </message>
        <message>
            <source>Is every server stand-alone?</source>
            <translation>Ist jeder Server eigenständig?</translation>
        </message>
        <message>
            <source>Put the replication together again</source>
            <translation>Replikation wieder einrichten</translation>
        </message>
        <message>
            <source>Give the master its role back in its administration console, then each slave its own. Add the master on each slave and each slave on the master, and test every one.</source>
            <translation>Geben Sie dem Master in seiner Verwaltungskonsole seine Rolle zurück, dann jedem Slave die seine. Tragen Sie den Master auf jedem Slave und jeden Slave auf dem Master ein, und testen Sie jeden.</translation>
        </message>
        <message>
            <source>Has every server its role back, and did every test pass?</source>
            <translation>Hat jeder Server seine Rolle zurück, und ist jeder Test bestanden?</translation>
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
            <source>Everything the services on {node} have logged so far will be permanently deleted: save it first. Nobody is cut off.</source>
            <translation>Was die Dienste von {node} bisher geschrieben haben, ist weg und lässt sich nicht zurückholen: Speichern Sie es zuerst. Niemand wird abgeschnitten.</translation>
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
            <source>is out</source>
            <translation>fehlt</translation>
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
            <source>the traits of an action</source>
            <translation>die Merkmale einer Aktion</translation>
        </message>
        <message>
            <source>0 to %1 seconds</source>
            <translation>0 bis %1 Sekunden</translation>
        </message>
        <message>
            <source>the name of an act</source>
            <translation>der Name einer Aktion</translation>
        </message>
        <message>
            <source>is updated</source>
            <translation>wird aktualisiert</translation>
        </message>
        <message>
            <source>Cluster file: </source>
            <translation>Clusterdatei: </translation>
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
            <source>names with texts</source>
            <translation>Namen mit Texten</translation>
        </message>
        <message>
            <source>node id &quot;%1&quot; is empty or given twice</source>
            <translation>die Knoten-ID „%1“ ist leer oder doppelt vergeben</translation>
        </message>
        <message>
            <source>the address of node &quot;%1&quot; is not an SSH address</source>
            <translation>die Adresse des Knotens „%1“ ist keine SSH-Adresse</translation>
        </message>
        <message>
            <source>Write it as ssh://host or ssh://user@host:22, without a password</source>
            <translation>Schreiben Sie sie als ssh://host oder ssh://benutzer@host:22, ohne Passwort</translation>
        </message>
        <message>
            <source>the address of node &quot;%1&quot; is not an https address</source>
            <translation>die Adresse des Knotens „%1“ ist keine https-Adresse</translation>
        </message>
        <message>
            <source>Write it as https://host:9443, without user or password</source>
            <translation>Schreiben Sie sie als https://host:9443, ohne Benutzer und Passwort</translation>
        </message>
        <message>
            <source>it lists %1 nodes; 1 to %2 are possible</source>
            <translation>sie nennt %1 Knoten; möglich sind 1 bis %2</translation>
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
            <translation>das Feld „%1“ sieht wie ein Geheimnis aus</translation>
        </message>
        <message>
            <source>Remove it; Quorate keeps secrets in the system's keychain</source>
            <translation>Entfernen Sie es; Quorate bewahrt Geheimnisse im Schlüsselbund des Systems auf</translation>
        </message>
        <message>
            <source>a name</source>
            <translation>ein Name</translation>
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
            <translation>Entfernen Sie das Feld, und wählen Sie die Konfiguration beim Verbinden</translation>
        </message>
        <message>
            <source>practice.credentials names a file of another folder</source>
            <translation>practice.credentials nennt eine Datei in einem anderen Ordner</translation>
        </message>
        <message>
            <source>Use the cluster file where the practice cluster has written it</source>
            <translation>Verwenden Sie die Clusterdatei dort, wo der Übungscluster sie geschrieben hat</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not the address of a node</source>
            <translation>„%1“ ist nicht die Adresse eines Knotens</translation>
        </message>
        <message>
            <source>Leave the user name and the password out of the address</source>
            <translation>Lassen Sie Benutzername und Passwort in der Adresse weg</translation>
        </message>
        <message>
            <source>Write host or host:port, for example gateway.example.com:9443</source>
            <translation>Schreiben Sie host oder host:port, zum Beispiel gateway.example.com:9443</translation>
        </message>
        <message>
            <source>MSS appliance</source>
            <translation>MSS-Appliance</translation>
        </message>
        <message>
            <source>CipherTrust Manager</source>
            <translation>CipherTrust Manager</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not a version range</source>
            <translation>„%1“ ist kein Versionsbereich</translation>
        </message>
        <message>
            <source>Write it as &quot;&gt;=14.0.0 &lt;14.2.0&quot;</source>
            <translation>Schreiben Sie ihn als „&gt;=14.0.0 &lt;14.2.0“</translation>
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
            <source>Not JSON</source>
            <translation>Kein JSON</translation>
        </message>
        <message>
            <source>Correct the file at this place</source>
            <translation>Berichtigen Sie die Datei an dieser Stelle</translation>
        </message>
        <message>
            <source>line %1, column %2: %3</source>
            <translation>Zeile %1, Spalte %2: %3</translation>
        </message>
    </context>
    <context>
        <name>core/language</name>
        <message>
            <source>Line %1 of the translations cannot be read: %2</source>
            <translation>Zeile %1 der Übersetzungen ist nicht lesbar: %2</translation>
        </message>
    </context>
    <context>
        <name>core/metering</name>
        <message>
            <source>%1 licences were returned that were checked out before the log starts</source>
            <translation>%1 Lizenzen wurden zurückgegeben, die vor Beginn des Protokolls genommen wurden</translation>
        </message>
        <message>
            <source>%1 sessions were cut off when the licence server restarted; they end there</source>
            <translation>%1 Sitzungen wurden abgeschnitten, als der Lizenzserver neu startete; sie enden dort</translation>
        </message>
        <message>
            <source>%1 is not a number of licences from 1 to %2</source>
            <translation>%1 ist keine Lizenzanzahl von 1 bis %2</translation>
        </message>
        <message>
            <source>The date %1 in line %2 can be read in more than one way, and no other date of the file shows which</source>
            <translation>Das Datum %1 in Zeile %2 lässt sich auf mehr als eine Art lesen, und kein anderes Datum der Datei zeigt, welche gilt</translation>
        </message>
        <message>
            <source>Use --dates dmy (day first), mdy (month first) or ymd (year first)</source>
            <translation>Geben Sie --dates dmy (Tag zuerst), mdy (Monat zuerst) oder ymd (Jahr zuerst) an</translation>
        </message>
        <message>
            <source>The gzip file is damaged or incomplete</source>
            <translation>Die gzip-Datei ist beschädigt oder unvollständig</translation>
        </message>
        <message>
            <source>Copy it again from its source</source>
            <translation>Kopieren Sie sie erneut von ihrer Quelle</translation>
        </message>
        <message>
            <source>The gzip file expands to more than 4 GiB</source>
            <translation>Die gzip-Datei ist entpackt größer als 4 GiB</translation>
        </message>
        <message>
            <source>Decompress it, then import the result</source>
            <translation>Entpacken Sie sie, und importieren Sie das Ergebnis</translation>
        </message>
        <message>
            <source>%1 is not a line of a FlexNet log</source>
            <translation>%1 ist keine Zeile eines FlexNet-Protokolls</translation>
        </message>
        <message>
            <source>%1 does not name a feature and a user@machine</source>
            <translation>%1 nennt kein Feature und keinen Benutzer@Rechner</translation>
        </message>
        <message>
            <source>The log names no date, only times of day</source>
            <translation>Das Protokoll nennt kein Datum, nur Uhrzeiten</translation>
        </message>
        <message>
            <source>Give the date of its first line: --date 2024-03-15</source>
            <translation>Geben Sie das Datum der ersten Zeile an: --date 2024-03-15</translation>
        </message>
        <message>
            <source>Requests that waited in the queue, which count as neither use nor denials: %1</source>
            <translation>Anfragen in der Warteschlange, die weder als Nutzung noch als Ablehnung zählen: %1</translation>
        </message>
        <message>
            <source>Unknown server messages that were ignored: %1. The first is in line %2: %3</source>
            <translation>Unbekannte Servermeldungen, die ignoriert wurden: %1. Die erste steht in Zeile %2: %3</translation>
        </message>
        <message>
            <source>The date jumps ahead in line %1, so events just before it may be dated too early</source>
            <translation>Das Datum springt in Zeile %1 vor; Ereignisse kurz davor sind möglicherweise zu früh datiert</translation>
        </message>
        <message>
            <source>%1 is not a known kind of event</source>
            <translation>%1 ist keine bekannte Ereignisart</translation>
        </message>
        <message>
            <source>lmstat reported an error: %1</source>
            <translation>lmstat hat einen Fehler gemeldet: %1</translation>
        </message>
        <message>
            <source>%1 is not a readable lmstat line</source>
            <translation>%1 ist keine lesbare Zeile von lmstat</translation>
        </message>
        <message>
            <source>The output of lmstat has no line &quot;status on&quot; with its date</source>
            <translation>Die Ausgabe von lmstat hat keine Zeile „status on“ mit ihrem Datum</translation>
        </message>
        <message>
            <source>Keep all that lmstat -a prints, from its first line on</source>
            <translation>Behalten Sie alles, was lmstat -a ausgibt, von der ersten Zeile an</translation>
        </message>
        <message>
            <source>%1: lmstat also lists %2 reserved licences and %3 queued requests, which do not count as use</source>
            <translation>%1: lmstat nennt außerdem %2 reservierte Lizenzen und %3 wartende Anfragen, die nicht als Nutzung zählen</translation>
        </message>
        <message>
            <source>Some lines do not show where the user name ends, so the machine was guessed; the first is line %1</source>
            <translation>Einige Zeilen zeigen nicht, wo der Benutzername endet, daher wurde der Rechner geschätzt; die erste ist Zeile %1</translation>
        </message>
        <message>
            <source>The server does not serve some features of its licence file; they were ignored</source>
            <translation>Der Server stellt einige Features seiner Lizenzdatei nicht bereit; sie wurden ignoriert</translation>
        </message>
        <message>
            <source>%1 has no valid start time</source>
            <translation>%1 hat keine gültige Startzeit</translation>
        </message>
        <message>
            <source>lmstat counts %1 licences of %2 in use, but lists users for %3</source>
            <translation>lmstat zählt %1 belegte Lizenzen von %2, nennt aber Benutzer für %3</translation>
        </message>
        <message>
            <source>There are more than %1 groups</source>
            <translation>Es gibt mehr als %1 Gruppen</translation>
        </message>
        <message>
            <source>Group by something with fewer distinct values, or select less data</source>
            <translation>Gruppieren Sie nach etwas, worin sich weniger Sitzungen unterscheiden, oder wählen Sie weniger aus</translation>
        </message>
        <message>
            <source>Sentinel RMS</source>
            <translation>Sentinel RMS</translation>
        </message>
        <message>
            <source>Import a table (CSV, TSV or .xlsx), a FlexNet debug log or lmstat output; text files may be compressed with gzip</source>
            <translation>Importieren Sie eine Tabelle (CSV, TSV oder .xlsx), ein FlexNet-Debugprotokoll oder eine Ausgabe von lmstat; Textdateien dürfen mit gzip komprimiert sein</translation>
        </message>
        <message>
            <source>The file is an .xls workbook or an encrypted workbook, which is not supported</source>
            <translation>Die Datei ist eine .xls-Arbeitsmappe oder eine verschlüsselte Arbeitsmappe; das wird nicht unterstützt</translation>
        </message>
        <message>
            <source>The file is binary, in a format that is not supported</source>
            <translation>Die Datei hat ein Binärformat, das nicht unterstützt wird</translation>
        </message>
        <message>
            <source>The file is output of the %1 licence server, which is not supported</source>
            <translation>Die Datei stammt vom Lizenzserver %1, der nicht unterstützt wird</translation>
        </message>
        <message>
            <source>The file is JSON, XML or HTML, which is not supported</source>
            <translation>Die Datei ist JSON, XML oder HTML; das wird nicht unterstützt</translation>
        </message>
        <message>
            <source>The format of the file is not recognised</source>
            <translation>Das Format der Datei wurde nicht erkannt</translation>
        </message>
        <message>
            <source>The file is empty</source>
            <translation>Die Datei ist leer</translation>
        </message>
        <message>
            <source>Export it again; the last export may have failed</source>
            <translation>Exportieren Sie sie noch einmal; der letzte Export ist vielleicht fehlgeschlagen</translation>
        </message>
        <message>
            <source>No columns with the times of sessions were found</source>
            <translation>Es wurden keine Spalten mit Sitzungszeiten gefunden</translation>
        </message>
        <message>
            <source>Sheet %1: %2</source>
            <translation>Blatt %1: %2</translation>
        </message>
        <message>
            <source>licence log</source>
            <translation>Lizenzprotokoll</translation>
        </message>
        <message>
            <source>Names with nearly identical spelling, such as &quot;%1&quot; and &quot;%2&quot;, count as different products</source>
            <translation>Namen mit fast gleicher Schreibweise, etwa „%1“ und „%2“, zählen als verschiedene Produkte</translation>
        </message>
        <message>
            <source>Times name no zone; they were read as %1 (--zone)</source>
            <translation>Zeiten nennen keine Zeitzone; sie wurden als %1 gelesen (--zone)</translation>
        </message>
        <message>
            <source>%1 times fall in the hour that repeats when clocks go back in %2; the first was used</source>
            <translation>%1 Zeiten liegen in der Stunde, die die Uhren von %2 doppelt zeigen; die erste wurde genommen</translation>
        </message>
        <message>
            <source>%1 dates have no time of day; they were read as midnight</source>
            <translation>%1 Datumsangaben haben keine Uhrzeit; sie wurden als Mitternacht gelesen</translation>
        </message>
        <message>
            <source>%1 names are not in UTF-8; they were read as Windows-1252 (--encoding)</source>
            <translation>%1 Namen sind nicht in UTF-8; sie wurden als Windows-1252 gelesen (--encoding)</translation>
        </message>
        <message>
            <source>year, month, day</source>
            <translation>Jahr, Monat, Tag</translation>
        </message>
        <message>
            <source>day, month, year</source>
            <translation>Tag, Monat, Jahr</translation>
        </message>
        <message>
            <source>month, day, year</source>
            <translation>Monat, Tag, Jahr</translation>
        </message>
        <message>
            <source>A quote is never closed</source>
            <translation>Ein Anführungszeichen wird nie geschlossen</translation>
        </message>
        <message>
            <source>Events that are neither use nor denials were ignored: %1</source>
            <translation>Ereignisse, die weder Nutzung noch Ablehnung sind, wurden ignoriert: %1</translation>
        </message>
        <message>
            <source>Rows without a number of licences count as one</source>
            <translation>Zeilen ohne Lizenzanzahl zählen als eine Lizenz</translation>
        </message>
        <message>
            <source>It has %1 columns, the header has %2</source>
            <translation>Sie hat %1 Spalten und der Kopf %2</translation>
        </message>
        <message>
            <source>%1 is not a readable time</source>
            <translation>%1 ist keine lesbare Zeit</translation>
        </message>
        <message>
            <source>%1 is not a time from 1980 to 2099</source>
            <translation>%1 ist keine Zeit von 1980 bis 2099</translation>
        </message>
        <message>
            <source>%1 is not a readable %2</source>
            <translation>%1 ist nicht lesbar als %2</translation>
        </message>
        <message>
            <source>It ends (%1) before it begins (%2)</source>
            <translation>Sie endet (%1), bevor sie beginnt (%2)</translation>
        </message>
        <message>
            <source>Dates were read as %1, since line %2 has %3</source>
            <translation>Datumsangaben wurden als %1 gelesen, denn in Zeile %2 steht %3</translation>
        </message>
        <message>
            <source>These columns were not imported: %1 (--column)</source>
            <translation>Diese Spalten wurden nicht importiert: %1 (--column)</translation>
        </message>
        <message>
            <source>The column &quot;%1&quot; was read as the number of licences that each row holds (--column)</source>
            <translation>Die Spalte „%1“ wurde als Anzahl der Lizenzen je Zeile gelesen (--column)</translation>
        </message>
        <message>
            <source>table of events</source>
            <translation>Ereignistabelle</translation>
        </message>
        <message>
            <source>Columns were mapped as in the last file with this header: %1 (--column)</source>
            <translation>Die Spalten wurden wie bei der letzten Datei mit diesem Kopf genommen: %1 (--column)</translation>
        </message>
        <message>
            <source>There is no encoding &quot;%1&quot;</source>
            <translation>Die Zeichenkodierung „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>Name it like UTF-8, UTF-16, windows-1252 or windows-1251</source>
            <translation>Nennen Sie sie wie UTF-8, UTF-16, windows-1252 oder windows-1251</translation>
        </message>
        <message>
            <source>The file cannot be read to its end: %1</source>
            <translation>Die Datei kann nicht bis zum Ende gelesen werden: %1</translation>
        </message>
        <message>
            <source>Line %1 is too long: the limit is 1 MiB</source>
            <translation>Zeile %1 ist zu lang: Die Grenze liegt bei 1 MiB</translation>
        </message>
        <message>
            <source>Check that this is the right file and that it has line breaks</source>
            <translation>Prüfen Sie, ob es die richtige Datei ist und ob sie Zeilenumbrüche hat</translation>
        </message>
        <message>
            <source>The workbook is damaged or incomplete</source>
            <translation>Die Arbeitsmappe ist beschädigt oder unvollständig</translation>
        </message>
        <message>
            <source>Save it again, or save it as CSV</source>
            <translation>Speichern Sie sie erneut oder als CSV</translation>
        </message>
        <message>
            <source>The workbook is too large: the limit is 128 MiB of text in 256 sheets</source>
            <translation>Die Arbeitsmappe ist zu groß: Die Grenze liegt bei 128 MiB Text in 256 Blättern</translation>
        </message>
        <message>
            <source>Save its sheets as CSV</source>
            <translation>Speichern Sie ihre Blätter als CSV</translation>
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
            <source>There is no period &quot;%1&quot;</source>
            <translation>Den Zeitraum „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>Choose hour, day, week or month</source>
            <translation>Wählen Sie hour, day, week oder month</translation>
        </message>
        <message>
            <source>There is no time zone &quot;%1&quot;</source>
            <translation>Die Zeitzone „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>Write it like Europe/Berlin, UTC or UTC+01:00</source>
            <translation>Schreiben Sie sie wie Europe/Berlin, UTC oder UTC+01:00</translation>
        </message>
    </context>
    <context>
        <name>core/net</name>
        <message>
            <source>unknown ca</source>
            <translation>unbekannte Zertifizierungsstelle</translation>
        </message>
        <message>
            <source>The server wants another client certificate: %1</source>
            <translation>Der Server verlangt ein anderes Client-Zertifikat: %1</translation>
        </message>
        <message>
            <source>Give one that its authority has signed</source>
            <translation>Geben Sie eines an, das seine Zertifizierungsstelle signiert hat</translation>
        </message>
        <message>
            <source>No secure connection could be made: %1</source>
            <translation>Es kam keine sichere Verbindung zustande: %1</translation>
        </message>
        <message>
            <source>Check that the port is the node's HTTPS port</source>
            <translation>Prüfen Sie, ob der Port der HTTPS-Port des Knotens ist</translation>
        </message>
        <message>
            <source>The proxy %1 on the way to the node %2</source>
            <translation>Der Proxy %1 auf dem Weg zum Knoten: %2</translation>
        </message>
        <message>
            <source>Check that the proxy is up (an ssh tunnel?) and that its address is right</source>
            <translation>Prüfen Sie, ob der Proxy läuft (ein SSH-Tunnel?) und ob seine Adresse stimmt</translation>
        </message>
        <message>
            <source>refuses connections</source>
            <translation>lehnt Verbindungen ab</translation>
        </message>
        <message>
            <source>cannot be reached: </source>
            <translation>nicht erreichbar: </translation>
        </message>
        <message>
            <source>The node refuses connections</source>
            <translation>Der Knoten lehnt Verbindungen ab</translation>
        </message>
        <message>
            <source>Check that it is up, and its port</source>
            <translation>Prüfen Sie, ob er läuft, und seinen Port</translation>
        </message>
        <message>
            <source>The certificate of the proxy %1 is not trusted</source>
            <translation>Das Zertifikat des Proxys %1 ist nicht vertrauenswürdig</translation>
        </message>
        <message>
            <source>It must name the proxy, and its authority must be among those that are trusted for the server</source>
            <translation>Es muss den Proxy nennen, und seine CA muss zu denen gehören, denen für den Server vertraut wird</translation>
        </message>
        <message>
            <source>The proxy %1 answered with status %2</source>
            <translation>Der Proxy %1 antwortete mit Status %2</translation>
        </message>
        <message>
            <source>Check the proxy's address, user and password</source>
            <translation>Prüfen Sie Adresse, Benutzer und Passwort des Proxys</translation>
        </message>
        <message>
            <source>No connection within %1 s</source>
            <translation>Keine Verbindung innerhalb von %1 s</translation>
        </message>
        <message>
            <source>The name of the node cannot be resolved</source>
            <translation>Der Name des Knotens lässt sich nicht auflösen</translation>
        </message>
        <message>
            <source>Check the address and the name service</source>
            <translation>Prüfen Sie die Adresse und den Namensdienst</translation>
        </message>
        <message>
            <source>has a name that cannot be resolved</source>
            <translation>hat einen Namen, der sich nicht auflösen lässt</translation>
        </message>
        <message>
            <source>The proxy %1 does not connect us to the node: %2</source>
            <translation>Der Proxy %1 verbindet uns nicht mit dem Knoten: %2</translation>
        </message>
        <message>
            <source>Check that the node is up, and may be reached from there</source>
            <translation>Prüfen Sie, ob der Knoten läuft und von dort erreichbar ist</translation>
        </message>
        <message>
            <source>The answer is not HTTP</source>
            <translation>Die Antwort ist kein HTTP</translation>
        </message>
        <message>
            <source>The header of the answer</source>
            <translation>Der Kopf der Antwort</translation>
        </message>
        <message>
            <source>The connection was cut before the answer was complete</source>
            <translation>Die Verbindung brach ab, bevor die Antwort vollständig war</translation>
        </message>
        <message>
            <source> (through the proxy %1)</source>
            <translation> (über den Proxy %1)</translation>
        </message>
        <message>
            <source>Check the proxy, and the node behind it</source>
            <translation>Prüfen Sie den Proxy und den Knoten dahinter</translation>
        </message>
        <message>
            <source>%1 is larger than %2 bytes</source>
            <translation>%1 ist größer als %2 Bytes</translation>
        </message>
        <message>
            <source>Check that the node is up and not overloaded</source>
            <translation>Prüfen Sie, ob der Knoten läuft und nicht überlastet ist</translation>
        </message>
        <message>
            <source>%1 has a line break or another control character in it, so nothing was sent</source>
            <translation>%1 enthält einen Zeilenumbruch oder ein anderes Steuerzeichen, deshalb wurde nichts gesendet</translation>
        </message>
        <message>
            <source>The token</source>
            <translation>Das Token</translation>
        </message>
        <message>
            <source>The request's header %1</source>
            <translation>Die Kopfzeile %1 der Anfrage</translation>
        </message>
        <message>
            <source>Give it as one line, with nothing before or after it</source>
            <translation>Geben Sie es als eine Zeile an, ohne etwas davor oder dahinter</translation>
        </message>
        <message>
            <source>Correct the name that is sent in it</source>
            <translation>Berichtigen Sie den Namen, der darin gesendet wird</translation>
        </message>
        <message>
            <source>No certificate can be verified, because this computer's libcurl does not use OpenSSL. Install a libcurl that does</source>
            <translation>Es kann kein Zertifikat geprüft werden, weil die libcurl dieses Computers nicht OpenSSL verwendet. Installieren Sie eine libcurl mit OpenSSL</translation>
        </message>
        <message>
            <source>%1 is no longer the file that was checked: it has %2 bytes instead of %3</source>
            <translation>%1 ist nicht mehr die Datei, die geprüft wurde: Sie hat %2 Bytes statt %3</translation>
        </message>
        <message>
            <source>Choose the package again</source>
            <translation>Wählen Sie das Paket noch einmal</translation>
        </message>
        <message>
            <source>No secure connection in time</source>
            <translation>Keine rechtzeitige sichere Verbindung</translation>
        </message>
        <message>
            <source>Check the port, or switch TLS on there</source>
            <translation>Prüfen Sie den Port oder schalten Sie dort TLS ein</translation>
        </message>
        <message>
            <source>The server ends the TLS handshake</source>
            <translation>Der Server beendet den TLS-Handshake</translation>
        </message>
        <message>
            <source>No TLS handshake: %1</source>
            <translation>Kein TLS-Handshake: %1</translation>
        </message>
        <message>
            <source>Check the address and the port</source>
            <translation>Prüfen Sie die Adresse und den Port</translation>
        </message>
        <message>
            <source>This computer was asleep, or this program stalled, before the answer came</source>
            <translation>Dieser Rechner schlief, oder dieses Programm stand still, bevor die Antwort kam</translation>
        </message>
        <message>
            <source>The server answered with status %1</source>
            <translation>Der Server antwortete mit Status %1</translation>
        </message>
        <message>
            <source>The server sent a redirect, which is not allowed</source>
            <translation>Der Server will uns an eine andere Stelle schicken, was abgelehnt wird</translation>
        </message>
        <message>
            <source>Enter the node's own address</source>
            <translation>Geben Sie die eigene Adresse des Knotens ein</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not an https address</source>
            <translation>„%1“ ist keine https-Adresse</translation>
        </message>
        <message>
            <source>Write it as https://host:port</source>
            <translation>Schreiben Sie sie als https://host:port</translation>
        </message>
        <message>
            <source>The request's method is not a word</source>
            <translation>Die Methode der Anfrage ist kein Wort</translation>
        </message>
        <message>
            <source>No complete answer within %1 s</source>
            <translation>Keine vollständige Antwort innerhalb von %1 s</translation>
        </message>
        <message>
            <source>Nothing was received for %1 s</source>
            <translation>%1 s lang kam nichts an</translation>
        </message>
        <message>
            <source>No request could be made</source>
            <translation>Es kam keine Anfrage zustande</translation>
        </message>
        <message>
            <source>The answer</source>
            <translation>Die Antwort</translation>
        </message>
        <message>
            <source>The server keeps sending and won't start TLS</source>
            <translation>Der Server redet weiter und beginnt kein TLS</translation>
        </message>
        <message>
            <source>This PostgreSQL server has TLS switched off</source>
            <translation>Dieser PostgreSQL-Server hat TLS ausgeschaltet</translation>
        </message>
        <message>
            <source>The server does not answer as PostgreSQL does</source>
            <translation>Der Server antwortet nicht wie PostgreSQL</translation>
        </message>
        <message>
            <source>The mail server refuses: %1</source>
            <translation>Der Mailserver lehnt ab: %1</translation>
        </message>
        <message>
            <source>This mail server offers no STARTTLS</source>
            <translation>Dieser Mailserver bietet kein STARTTLS an</translation>
        </message>
        <message>
            <source>The server does not answer as LDAP does</source>
            <translation>Der Server antwortet nicht wie LDAP</translation>
        </message>
        <message>
            <source>This LDAP server refuses to begin TLS (result %1)</source>
            <translation>Dieser LDAP-Server weigert sich, TLS zu beginnen (Ergebnis %1)</translation>
        </message>
        <message>
            <source>The certificate of %1 expired on %2; renew it on the node</source>
            <translation>Das Zertifikat von %1 ist am %2 abgelaufen; erneuern Sie es auf dem Knoten</translation>
        </message>
        <message>
            <source>The certificate of %1 is valid only from %2; compare the clocks of the node and of this workstation</source>
            <translation>Das Zertifikat von %1 gilt erst ab %2; vergleichen Sie die Uhren des Knotens und dieses Arbeitsplatzes</translation>
        </message>
        <message>
            <source>The certificate of %1 is no longer the one that was accepted; compare its fingerprint with the node's before you accept it</source>
            <translation>Das Zertifikat von %1 ist nicht mehr das angenommene; vergleichen Sie seinen Fingerabdruck mit dem des Knotens, bevor Sie es annehmen</translation>
        </message>
        <message>
            <source>expired %1 ago</source>
            <translation>abgelaufen vor %1</translation>
        </message>
        <message>
            <source>valid only in %1</source>
            <translation>gültig erst in %1</translation>
        </message>
        <message>
            <source>does not name %1</source>
            <translation>nennt %1 nicht</translation>
        </message>
        <message>
            <source>%1 showed no certificate that can be read; check the node's TLS settings</source>
            <translation>%1 zeigte kein lesbares Zertifikat; prüfen Sie die TLS-Einstellungen des Knotens</translation>
        </message>
        <message>
            <source>The certificate of %1 cannot be relied on: %2; renew it on the node</source>
            <translation>Auf das Zertifikat von %1 ist kein Verlass: %2; erneuern Sie es auf dem Knoten</translation>
        </message>
        <message>
            <source>Nobody that this cluster trusts vouches for the certificate of %1; compare its fingerprint and accept it, or add its CA</source>
            <translation>Niemand, dem dieser Cluster vertraut, bürgt für das Zertifikat von %1; vergleichen Sie seinen Fingerabdruck und nehmen Sie es an, oder fügen Sie seine Zertifizierungsstelle hinzu</translation>
        </message>
        <message>
            <source>The certificate of %1 names %2 instead; use one of these names, or renew the certificate</source>
            <translation>Das Zertifikat von %1 nennt stattdessen %2; verwenden Sie einen dieser Namen oder erneuern Sie das Zertifikat</translation>
        </message>
        <message>
            <source>A certificate in the chain of %1 is outside its validity; renew the chain on the node</source>
            <translation>Ein Zertifikat in der Kette von %1 ist außerhalb seiner Gültigkeit; erneuern Sie die Kette auf dem Knoten</translation>
        </message>
        <message>
            <source>No transfer could be made</source>
            <translation>Es kam keine Übertragung zustande</translation>
        </message>
        <message>
            <source>The upload location points to another server</source>
            <translation>Das Hochladen soll auf einem anderen Server geschehen</translation>
        </message>
        <message>
            <source>The package can no longer be read to its end</source>
            <translation>Das Paket lässt sich nicht mehr bis zum Ende lesen</translation>
        </message>
        <message>
            <source>The server created an upload but gave no location on that server</source>
            <translation>Der Server hat ein Hochladen begonnen, nennt aber keinen Ort dafür</translation>
        </message>
        <message>
            <source>The server names no usable Upload-Offset</source>
            <translation>Der Server nennt keinen brauchbaren Upload-Offset</translation>
        </message>
        <message>
            <source>The server took only a part</source>
            <translation>Der Server nahm nur einen Teil an</translation>
        </message>
        <message>
            <source>The server has not finished checking the file</source>
            <translation>Der Server ist mit dem Prüfen der Datei nicht fertig geworden</translation>
        </message>
        <message>
            <source>No bytes were accepted</source>
            <translation>Kein Byte wurde angenommen</translation>
        </message>
        <message>
            <source>%1 within %2</source>
            <translation>%1 innerhalb von %2</translation>
        </message>
        <message>
            <source>Try again: what has arrived is kept</source>
            <translation>Versuchen Sie es erneut: Was angekommen ist, bleibt erhalten</translation>
        </message>
        <message>
            <source>No address is known for %1</source>
            <translation>Für %1 ist keine Adresse bekannt</translation>
        </message>
        <message>
            <source>Check the name, or give the address itself</source>
            <translation>Prüfen Sie den Namen oder geben Sie die Adresse selbst an</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not an endpoint</source>
            <translation>„%1“ ist kein Endpunkt</translation>
        </message>
        <message>
            <source>Write HOST:PORT, or a URL that begins with https://, postgresql://, smtp:// or ldap://</source>
            <translation>Schreiben Sie HOST:PORT oder eine URL, die mit https://, postgresql://, smtp:// oder ldap:// beginnt</translation>
        </message>
        <message>
            <source>No address of %1 was found in time</source>
            <translation>Für %1 wurde nicht rechtzeitig eine Adresse gefunden</translation>
        </message>
        <message>
            <source>Check the name server</source>
            <translation>Prüfen Sie den Nameserver</translation>
        </message>
    </context>
    <context>
        <name>core/package</name>
        <message>
            <source>Get the vendor's current key and signature</source>
            <translation>Besorgen Sie den aktuellen Schlüssel und die aktuelle Signatur des Herstellers</translation>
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
            <source>The key that made the signature %1 has been revoked</source>
            <translation>Der Schlüssel der Signatur %1 wurde widerrufen</translation>
        </message>
        <message>
            <source>The signature %1 or its key has expired</source>
            <translation>Die Signatur %1 oder ihr Schlüssel ist abgelaufen</translation>
        </message>
        <message>
            <source>The signature %1 was made with key %2, which is not in the keyring</source>
            <translation>Die Signatur %1 stammt vom Schlüssel %2, der nicht in der Schlüsseldatei steht</translation>
        </message>
        <message>
            <source>Cannot create a temporary folder: %1</source>
            <translation>Ein temporärer Ordner lässt sich nicht anlegen: %1</translation>
        </message>
        <message>
            <source>The signature %1 cannot be checked, because gpgv was not found</source>
            <translation>Die Signatur %1 lässt sich nicht prüfen, weil gpgv nicht gefunden wurde</translation>
        </message>
        <message>
            <source>Install GnuPG, or verify the file by its SHA-256 instead</source>
            <translation>Installieren Sie GnuPG, oder verifizieren Sie die Datei mit ihrer SHA-256-Prüfsumme</translation>
        </message>
        <message>
            <source>gpgv does not accept %1 as a detached PGP signature</source>
            <translation>gpgv akzeptiert %1 nicht als abgetrennte PGP-Signatur</translation>
        </message>
        <message>
            <source>The package's manifest is wrong: %1</source>
            <translation>Das Manifest des Pakets ist falsch: %1</translation>
        </message>
        <message>
            <source>Fetch the package again; if this persists, ask its publisher</source>
            <translation>Holen Sie das Paket noch einmal; bleibt es so, fragen Sie den Herausgeber</translation>
        </message>
        <message>
            <source>ranges of versions such as &quot;&gt;=14.0.0 &lt;14.2.0&quot;</source>
            <translation>Versionsbereiche wie „&gt;=14.0.0 &lt;14.2.0“</translation>
        </message>
        <message>
            <source>1 to %1 ranges of versions</source>
            <translation>1 bis %1 Versionsbereiche</translation>
        </message>
        <message>
            <source>small letters, digits and dashes</source>
            <translation>Kleinbuchstaben, Ziffern und Bindestriche</translation>
        </message>
        <message>
            <source>a version such as 14.2.0</source>
            <translation>eine Version wie 14.2.0</translation>
        </message>
        <message>
            <source>a number of bytes</source>
            <translation>eine Zahl von Bytes</translation>
        </message>
        <message>
            <source>The package file ends inside its manifest</source>
            <translation>Die Paketdatei endet innerhalb ihres Manifests</translation>
        </message>
        <message>
            <source>The download was cut short; fetch the file again</source>
            <translation>Das Herunterladen brach ab; holen Sie die Datei noch einmal</translation>
        </message>
        <message>
            <source>Choose the package file itself, not its archive or its signature</source>
            <translation>Wählen Sie die Paketdatei selbst, nicht ihr Archiv oder ihre Signatur</translation>
        </message>
        <message>
            <source>The file does not begin like a package</source>
            <translation>Die Datei beginnt nicht wie ein Paket</translation>
        </message>
        <message>
            <source>The package's manifest would be %1 bytes long; at most %2 are allowed</source>
            <translation>Das Manifest des Pakets wäre %1 Bytes lang; erlaubt sind höchstens %2</translation>
        </message>
        <message>
            <source>Check that the file exists, that you may read it, and that its disk is connected</source>
            <translation>Prüfen Sie, ob die Datei existiert, ob Sie sie lesen dürfen und ob ihr Datenträger verbunden ist</translation>
        </message>
        <message>
            <source>Reading the package was stopped</source>
            <translation>Das Lesen des Pakets wurde gestoppt</translation>
        </message>
        <message>
            <source>The package has no signature: %1 is missing</source>
            <translation>Das Paket hat keine Signatur: %1 fehlt</translation>
        </message>
        <message>
            <source>Put the publisher's .p7s file beside the package</source>
            <translation>Legen Sie die .p7s-Datei des Herausgebers neben das Paket</translation>
        </message>
        <message>
            <source>The package file has %1 of %2 bytes</source>
            <translation>Die Paketdatei hat %1 von %2 Bytes</translation>
        </message>
        <message>
            <source>The package's manifest is wrong: payloadSizeBytes: the file has %1 bytes more</source>
            <translation>Das Manifest des Pakets ist falsch: payloadSizeBytes: Die Datei hat %1 Bytes mehr</translation>
        </message>
        <message>
            <source>The package</source>
            <translation>Das Paket</translation>
        </message>
        <message>
            <source>there is no such file</source>
            <translation>diese Datei gibt es nicht</translation>
        </message>
        <message>
            <source>%1 was changed after it was verified: %2</source>
            <translation>%1 wurde nach der Prüfung geändert: %2</translation>
        </message>
        <message>
            <source>Fetch the package again, or make a new plan with the file as it is now</source>
            <translation>Holen Sie das Paket noch einmal oder erstellen Sie einen neuen Plan mit der Datei, wie sie jetzt ist</translation>
        </message>
        <message>
            <source>it has %1 bytes, expected %2</source>
            <translation>sie hat %1 Bytes, erwartet waren %2</translation>
        </message>
        <message>
            <source>its SHA-256 is different</source>
            <translation>ihr SHA-256 ist ein anderer</translation>
        </message>
        <message>
            <source>Fetch the package and its signature again from the publisher</source>
            <translation>Holen Sie das Paket und seine Signatur noch einmal vom Herausgeber</translation>
        </message>
        <message>
            <source>The certificate of a trusted publisher cannot be read</source>
            <translation>Das Zertifikat eines vertrauten Herausgebers ist nicht lesbar</translation>
        </message>
        <message>
            <source>Set the publisher's certificate again, as PEM</source>
            <translation>Setzen Sie das Zertifikat des Herausgebers noch einmal, als PEM</translation>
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
            <source>Check the clock of this workstation; otherwise ask the publisher for a package signed with a valid certificate</source>
            <translation>Prüfen Sie die Uhr dieses Arbeitsplatzes; andernfalls bitten Sie den Herausgeber um ein Paket, das mit einem gültigen Zertifikat signiert ist</translation>
        </message>
        <message>
            <source>The package is signed by %1, whom this cluster does not trust (%2)</source>
            <translation>Das Paket ist von %1 signiert, dem dieser Cluster nicht vertraut (%2)</translation>
        </message>
        <message>
            <source>an unnamed signer</source>
            <translation>jemand ohne Namen</translation>
        </message>
        <message>
            <source>Use a package of the cluster's publisher, or add this publisher if you know that it is right</source>
            <translation>Verwenden Sie ein Paket vom Herausgeber des Clusters oder fügen Sie diesen Herausgeber hinzu, wenn Sie wissen, dass er der richtige ist</translation>
        </message>
        <message>
            <source>The signature file is not a CMS signature (DER)</source>
            <translation>Die Signaturdatei ist keine CMS-Signatur (DER)</translation>
        </message>
        <message>
            <source>The signature file has %1 signatures, expected 1</source>
            <translation>Die Signaturdatei hat %1 Signaturen, erwartet war 1</translation>
        </message>
        <message>
            <source>The signature is not detached from its content</source>
            <translation>Die Signatur ist nicht von ihrem Inhalt getrennt</translation>
        </message>
        <message>
            <source>The signature uses a digest that is not accepted; expected SHA-256</source>
            <translation>Die Signatur verwendet ein Prüfsummenverfahren, das nicht angenommen wird; erwartet war SHA-256</translation>
        </message>
        <message>
            <source>The signature has no signed digest of its content</source>
            <translation>Die Signatur enthält keine signierte Prüfsumme ihres Inhalts</translation>
        </message>
        <message>
            <source>The signature does not contain the certificate of its signer</source>
            <translation>Die Signatur enthält nicht das Zertifikat des Unterzeichners</translation>
        </message>
        <message>
            <source>The signature was not made with the key of the certificate in it: the signature was changed</source>
            <translation>Die Signatur wurde nicht mit dem Schlüssel des enthaltenen Zertifikats erstellt: Sie wurde geändert</translation>
        </message>
        <message>
            <source>The package is not what was signed: it was changed, or the signature belongs to another file</source>
            <translation>Das Paket ist nicht das, was signiert wurde: Es wurde geändert, oder die Signatur gehört zu einer anderen Datei</translation>
        </message>
        <message>
            <source>its certificate is not for signing</source>
            <translation>sein Zertifikat ist nicht zum Signieren</translation>
        </message>
        <message>
            <source>%1 holds neither PGP public keys nor PEM certificates</source>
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
            <source>Copy all 64 hexadecimal digits from the vendor's download page</source>
            <translation>Kopieren Sie alle 64 Hexadezimalziffern von der Downloadseite des Herstellers</translation>
        </message>
        <message>
            <source>No package file was given</source>
            <translation>Es wurde keine Paketdatei angegeben</translation>
        </message>
        <message>
            <source>The file name &quot;%1&quot; cannot be used on the nodes</source>
            <translation>Der Dateiname „%1“ lässt sich auf den Knoten nicht verwenden</translation>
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
            <source>Download the file again</source>
            <translation>Laden Sie die Datei erneut herunter</translation>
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
            <source>The SHA-256 %1 belongs to none of the files</source>
            <translation>Die SHA-256-Prüfsumme %1 gehört zu keiner der Dateien</translation>
        </message>
        <message>
            <source>Add the missing file, or leave this checksum out</source>
            <translation>Fügen Sie die fehlende Datei hinzu, oder lassen Sie diese Prüfsumme weg</translation>
        </message>
        <message>
            <source>The SHA-256 does not match: expected %1, but found %2</source>
            <translation>Die SHA-256-Prüfsumme stimmt nicht: erwartet wurde %1, gefunden %2</translation>
        </message>
        <message>
            <source>Check that the checksum belongs to this file. If it does, download the file again</source>
            <translation>Prüfen Sie, ob die Prüfsumme zu dieser Datei gehört. Wenn ja, laden Sie die Datei erneut herunter</translation>
        </message>
    </context>
    <context>
        <name>core/platform</name>
        <message>
            <source>The maintenance lease cannot be written in the namespace &quot;%1&quot;: %2</source>
            <translation>Die Wartungssperre lässt sich im Namespace „%1“ nicht schreiben: %2</translation>
        </message>
        <message>
            <source>Grant this user the rights to get, create and update leases there, or choose another namespace (the same on every console): quoratectl cluster lease-namespace NAME, or in the window when you reconnect</source>
            <translation>Lassen Sie diesem Benutzer dort die Rechte geben, Leases zu lesen, anzulegen und zu ändern, oder wählen Sie einen anderen Namespace, denselben auf jeder Konsole: quoratectl cluster lease-namespace NAME, oder im Fenster beim erneuten Verbinden</translation>
        </message>
        <message>
            <source>This kind of cluster does not offer that</source>
            <translation>Diese Art von Cluster bietet das nicht</translation>
        </message>
        <message>
            <source>The output is longer than 1 MiB</source>
            <translation>Die Ausgabe ist länger als 1 MiB</translation>
        </message>
        <message>
            <source>The output of the jq program is not valid: %1</source>
            <translation>Die Ausgabe des jq-Programms ist ungültig: %1</translation>
        </message>
        <message>
            <source>Test the definition against this host to see the raw answers</source>
            <translation>Testen Sie die Definition an diesem Host, um die Rohantworten zu sehen</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not a field; the fields are %2</source>
            <translation>„%1“ ist kein Feld; die Felder sind %2</translation>
        </message>
        <message>
            <source>at most %1 flags, numbers or texts</source>
            <translation>höchstens %1 Wahrheitswerte, Zahlen oder Texte</translation>
        </message>
        <message>
            <source>a version such as 3.5.16, because the node is ready</source>
            <translation>eine Version wie 3.5.16, weil der Knoten bereit ist</translation>
        </message>
        <message>
            <source>1 to %1, or null if it is not known</source>
            <translation>1 bis %1, oder null, wenn die Zahl unbekannt ist</translation>
        </message>
        <message>
            <source>The system definition has no action &quot;%1&quot;</source>
            <translation>Die Systemdefinition hat keine Aktion „%1“</translation>
        </message>
        <message>
            <source>Add it to the definition, or do it on the node</source>
            <translation>Ergänzen Sie sie in der Definition, oder erledigen Sie es auf dem Knoten</translation>
        </message>
        <message>
            <source>There was no response, and no check proves that it was done: %1</source>
            <translation>Es kam keine Antwort, und keine Prüfung belegt die Ausführung: %1</translation>
        </message>
        <message>
            <source>The command exited with status %1</source>
            <translation>Der Befehl endete mit dem Status %1</translation>
        </message>
        <message>
            <source>The node has no such job</source>
            <translation>Der Knoten kennt diesen Job nicht</translation>
        </message>
        <message>
            <source>its check passes</source>
            <translation>die Prüfung gelingt</translation>
        </message>
        <message>
            <source>Quorate was interrupted, and no check proves that it was done</source>
            <translation>Quorate wurde unterbrochen, und keine Prüfung belegt die Ausführung</translation>
        </message>
        <message>
            <source>The SHA-256 of %1 differs after the download</source>
            <translation>Der SHA-256 von %1 weicht nach dem Herunterladen ab</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not the name of a backup</source>
            <translation>„%1“ ist nicht der Name einer Sicherung</translation>
        </message>
        <message>
            <source>%1 cannot be removed from %2: %3</source>
            <translation>%1 lässt sich nicht von %2 entfernen: %3</translation>
        </message>
        <message>
            <source>Quorate cannot replace the certificates of hosts over SSH</source>
            <translation>Quorate kann die Zertifikate von Hosts über SSH nicht ersetzen</translation>
        </message>
        <message>
            <source>Replace them on the nodes</source>
            <translation>Ersetzen Sie sie auf den Knoten</translation>
        </message>
        <message>
            <source>%1, port %2</source>
            <translation>%1, Port %2</translation>
        </message>
        <message>
            <source>users who open %1 directly</source>
            <translation>Benutzer, die %1 direkt öffnen</translation>
        </message>
        <message>
            <source>The certificate is sent to one node after another. The nodes offer no dry run</source>
            <translation>Das Zertifikat wird nacheinander an jeden Knoten gesendet. Die Knoten bieten keinen Probelauf an</translation>
        </message>
        <message>
            <source>The current key cannot be read from the nodes, so keep your own copy to roll back</source>
            <translation>Der aktuelle Schlüssel kann nicht von den Knoten gelesen werden; bewahren Sie zum Zurücksetzen eine eigene Kopie auf</translation>
        </message>
        <message>
            <source>If the current certificate is pinned, connect again afterwards to accept the new one</source>
            <translation>Wenn das aktuelle Zertifikat angeheftet ist, verbinden Sie sich danach erneut, um das neue anzunehmen</translation>
        </message>
        <message>
            <source>%1 has held the maintenance lease for %2 (%3)</source>
            <translation>%1 hält die Wartungssperre seit %2 (%3)</translation>
        </message>
        <message>
            <source>Wait until it is released. Unless it is renewed, it expires in %1</source>
            <translation>Warten Sie, bis sie freigegeben wird. Ohne Verlängerung läuft sie in %1 ab</translation>
        </message>
        <message>
            <source>The maintenance lease had expired on the node, so nothing was started</source>
            <translation>Die Wartungssperre war auf dem Knoten abgelaufen, daher wurde nichts gestartet</translation>
        </message>
        <message>
            <source>No node can store the maintenance lease: %1</source>
            <translation>Kein Knoten kann die Wartungssperre speichern: %1</translation>
        </message>
        <message>
            <source>Check the free space and the permissions on the nodes</source>
            <translation>Prüfen Sie den freien Platz und die Rechte auf den Knoten</translation>
        </message>
        <message>
            <source>a date or a time such as 2027-01-31T10:00:00Z</source>
            <translation>ein Datum oder eine Zeit wie 2027-01-31T10:00:00Z</translation>
        </message>
        <message>
            <source>The jq program did not produce a list</source>
            <translation>Das jq-Programm hat keine Liste erzeugt</translation>
        </message>
        <message>
            <source>The licences of %1 cannot be read: %2</source>
            <translation>Die Lizenzen von %1 können nicht gelesen werden: %2</translation>
        </message>
        <message>
            <source>A session starts in the future, so no usage was recorded</source>
            <translation>Eine Sitzung beginnt in der Zukunft, deshalb wurde keine Nutzung aufgezeichnet</translation>
        </message>
        <message>
            <source>Check the appliance's clock, or connect the cluster again with the right time zone</source>
            <translation>Prüfen Sie die Uhr der Appliance, oder verbinden Sie den Cluster erneut mit der richtigen Zeitzone</translation>
        </message>
        <message>
            <source>Services on hosts over SSH are restarted by a procedure, not redeployed</source>
            <translation>Dienste auf Hosts über SSH werden durch ein Verfahren neu gestartet, nicht neu bereitgestellt</translation>
        </message>
        <message>
            <source>Run the system's rolling restart</source>
            <translation>Führen Sie den rollierenden Neustart des Systems aus</translation>
        </message>
        <message>
            <source>The log cannot be read on %1: %2</source>
            <translation>Das Log lässt sich auf %1 nicht lesen: %2</translation>
        </message>
        <message>
            <source>Check the logs command of the system definition</source>
            <translation>Prüfen Sie den Befehl logs in der Systemdefinition</translation>
        </message>
        <message>
            <source>The services of this cluster have no properties</source>
            <translation>Die Dienste dieses Clusters haben keine Eigenschaften</translation>
        </message>
        <message>
            <source>This cluster has no node &quot;%1&quot;</source>
            <translation>Dieser Cluster hat keinen Knoten „%1“</translation>
        </message>
        <message>
            <source>List the nodes to see their names</source>
            <translation>Listen Sie die Knoten auf, um ihre Namen zu sehen</translation>
        </message>
        <message>
            <source>No second SSH port is set for %1</source>
            <translation>Für %1 ist kein zweiter SSH-Port festgelegt</translation>
        </message>
        <message>
            <source>Connect the cluster again with that setting</source>
            <translation>Verbinden Sie den Cluster mit dieser Einstellung neu</translation>
        </message>
        <message>
            <source>Another job is still running on %1, in %2</source>
            <translation>Auf %1 läuft noch ein anderer Job, in %2</translation>
        </message>
        <message>
            <source>Wait until it has ended, then try again</source>
            <translation>Warten Sie sein Ende ab, und versuchen Sie es dann erneut</translation>
        </message>
        <message>
            <source>Nothing was started, because the disk that holds %2 on %1 is full</source>
            <translation>Es wurde nichts gestartet, weil der Datenträger mit %2 auf %1 voll ist</translation>
        </message>
        <message>
            <source>Free some space on the node, then try again</source>
            <translation>Schaffen Sie Platz auf dem Knoten, und versuchen Sie es dann erneut</translation>
        </message>
        <message>
            <source>Nothing was started, because the job cannot be recorded on %1; its disk may be full: %2</source>
            <translation>Nichts wurde gestartet, weil sich der Job auf %1 nicht aufzeichnen lässt; vielleicht ist die Platte voll: %2</translation>
        </message>
        <message>
            <source>The job was not seen to start on %1: %2</source>
            <translation>Der Start des Jobs auf %1 wurde nicht beobachtet: %2</translation>
        </message>
        <message>
            <source>%1. Its last output: %2</source>
            <translation>%1. Letzte Ausgabe: %2</translation>
        </message>
        <message>
            <source>The check did not pass within %1</source>
            <translation>Die Prüfung gelang nicht innerhalb von %1</translation>
        </message>
        <message>
            <source>The action ran, but its check did not pass within %1</source>
            <translation>Die Aktion lief, aber ihre Prüfung gelang nicht innerhalb von %1</translation>
        </message>
        <message>
            <source>The job's status cannot be read: %1</source>
            <translation>Der Status des Jobs lässt sich nicht lesen: %1</translation>
        </message>
        <message>
            <source>the host has rebooted</source>
            <translation>der Host wurde neu gestartet</translation>
        </message>
        <message>
            <source>the host to reboot</source>
            <translation>den Neustart des Hosts</translation>
        </message>
        <message>
            <source>The host restarted before the job had recorded a result</source>
            <translation>Der Host startete neu, bevor der Job ein Ergebnis aufgezeichnet hatte</translation>
        </message>
        <message>
            <source>The job was killed before it had recorded a result</source>
            <translation>Der Job wurde beendet, bevor er ein Ergebnis aufgezeichnet hatte</translation>
        </message>
        <message>
            <source>Nothing was run, because the package on the node is damaged or missing and must be staged again</source>
            <translation>Nichts wurde ausgeführt, weil das Paket auf dem Knoten beschädigt ist oder fehlt und erneut bereitgestellt werden muss</translation>
        </message>
        <message>
            <source>the download of the backup</source>
            <translation>das Herunterladen der Sicherung</translation>
        </message>
        <message>
            <source>downloaded to %1, SHA-256 %2</source>
            <translation>heruntergeladen nach %1, SHA-256 %2</translation>
        </message>
        <message>
            <source>The node's state is %1</source>
            <translation>Der Zustand des Knotens ist %1</translation>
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
            <source>Use a kubeconfig that contains its credentials</source>
            <translation>Verwenden Sie eine Kubeconfig, die ihre Zugangsdaten enthält</translation>
        </message>
        <message>
            <source>The cluster of the kubeconfig has no control-plane node named %1</source>
            <translation>Der Cluster der Kubeconfig hat keinen Control-Plane-Knoten namens %1</translation>
        </message>
        <message>
            <source>List only control-plane hosts, by their node names</source>
            <translation>Geben Sie nur Control-Plane-Hosts an, mit ihren Knotennamen</translation>
        </message>
        <message>
            <source>The download for %1 is not complete base64 text</source>
            <translation>Der Download für %1 ist kein vollständiger Base64-Text</translation>
        </message>
        <message>
            <source>Check the free space and the permissions of that folder</source>
            <translation>Prüfen Sie den freien Platz und die Rechte dieses Ordners</translation>
        </message>
        <message>
            <source>Check the host and the route to it</source>
            <translation>Prüfen Sie den Host und die Route dorthin</translation>
        </message>
        <message>
            <source>The list has more than %1 pages or 16 MiB</source>
            <translation>Die Liste hat mehr als %1 Seiten oder 16 MiB</translation>
        </message>
        <message>
            <source>The answer is not the expected one</source>
            <translation>Die Antwort ist nicht die erwartete</translation>
        </message>
        <message>
            <source>The expected answer did not come within %1</source>
            <translation>Die erwartete Antwort kam nicht innerhalb von %1</translation>
        </message>
        <message>
            <source>The answer has no value for &quot;%1&quot;</source>
            <translation>Die Antwort enthält keinen Wert für „%1“</translation>
        </message>
        <message>
            <source>The download of %1 is empty</source>
            <translation>Der Download von %1 ist leer</translation>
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
            <source>it failed the check of the system definition</source>
            <translation>es hat die Prüfung der Systemdefinition nicht bestanden</translation>
        </message>
        <message>
            <source>If a dependency is missing, add its file to the package. Otherwise check the file and the free space on the node. Then stage the package again</source>
            <translation>Falls eine Abhängigkeit fehlt, fügen Sie ihre Datei dem Paket hinzu. Prüfen Sie andernfalls die Datei und den freien Speicher des Knotens. Stellen Sie das Paket dann erneut bereit</translation>
        </message>
        <message>
            <source>Packages cannot be uploaded to the nodes of this system</source>
            <translation>Auf die Knoten dieses Systems lassen sich keine Pakete hochladen</translation>
        </message>
        <message>
            <source>Copy the file to the nodes with the vendor's own tools</source>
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
            <source>Check the cluster's settings and the system definition</source>
            <translation>Prüfen Sie die Einstellungen des Clusters und die Systemdefinition</translation>
        </message>
        <message>
            <source>The next page of %1 is on another server</source>
            <translation>Die nächste Seite von %1 liegt auf einem anderen Server</translation>
        </message>
        <message>
            <source>The HTTPS port of %1 is not a port number</source>
            <translation>Der HTTPS-Port von %1 ist keine Portnummer</translation>
        </message>
        <message>
            <source>The cluster was connected without an API account</source>
            <translation>Der Cluster wurde ohne API-Konto verbunden</translation>
        </message>
        <message>
            <source>Connect it again with one</source>
            <translation>Verbinden Sie ihn erneut mit einem Konto</translation>
        </message>
        <message>
            <source>Password of %1:</source>
            <translation>Passwort von %1:</translation>
        </message>
        <message>
            <source>%1 refused the sign-in of %2</source>
            <translation>%1 hat die Anmeldung von %2 abgelehnt</translation>
        </message>
        <message>
            <source>Check the account, then connect again. Until then, the password is not sent again</source>
            <translation>Prüfen Sie das Konto, und verbinden Sie sich erneut. Bis dahin wird das Passwort nicht noch einmal gesendet</translation>
        </message>
        <message>
            <source>%1 answered the sign-in without a token</source>
            <translation>%1 hat die Anmeldung ohne Token beantwortet</translation>
        </message>
        <message>
            <source>Use an account without a second factor, and check the sign-in of the system definition</source>
            <translation>Verwenden Sie ein Konto ohne zweiten Faktor, und prüfen Sie die Anmeldung in der Systemdefinition</translation>
        </message>
        <message>
            <source>The cluster does not tell which of its nodes serve the API (a hosted control plane?)</source>
            <translation>Der Cluster sagt nicht, welche seiner Knoten die API bedienen (eine gehostete Control Plane?)</translation>
        </message>
        <message>
            <source>Ask for the right to read the Endpoints &quot;kubernetes&quot; in the namespace default</source>
            <translation>Beantragen Sie das Recht, die Endpoints „kubernetes“ im Namespace default zu lesen</translation>
        </message>
        <message>
            <source>%1 answers, but its etcd has no contact with a majority, so that it cannot list the nodes of its cluster</source>
            <translation>%1 antwortet, aber sein etcd hat keinen Kontakt zu einer Mehrheit, sodass er die Knoten seines Clusters nicht aufführen kann</translation>
        </message>
        <message>
            <source>Bring its control-plane nodes back first (power, network, etcd). A previously connected cluster is shown even without them</source>
            <translation>Bringen Sie zuerst die Knoten der Control Plane zurück (Strom, Netzwerk, etcd). Ein Cluster, der schon einmal verbunden war, wird auch ohne sie angezeigt</translation>
        </message>
        <message>
            <source>not listed</source>
            <translation>nicht aufgeführt</translation>
        </message>
        <message>
            <source>control plane</source>
            <translation>Control Plane</translation>
        </message>
        <message>
            <source>it is run by the cluster's provider</source>
            <translation>sie wird vom Anbieter des Clusters betrieben</translation>
        </message>
        <message>
            <source>The kubeconfig names %1, which is no node's own address (a load balancer?): each node's API server is asked at its internal address</source>
            <translation>Die kubeconfig nennt %1, was nicht die eigene Adresse eines Knotens ist (ein Load Balancer?): Der API-Server jedes Knotens wird unter seiner internen Adresse gefragt</translation>
        </message>
        <message>
            <source>Nothing says which nodes hold etcd: those that serve the API are counted as its voters</source>
            <translation>Nichts sagt, welche Knoten etcd haben: Die, die die API bedienen, zählen als seine Stimmberechtigten</translation>
        </message>
        <message>
            <source>API server</source>
            <translation>API-Server</translation>
        </message>
        <message>
            <source>The private key %1 does not belong to the certificate %2</source>
            <translation>Der private Schlüssel %1 gehört nicht zum Zertifikat %2</translation>
        </message>
        <message>
            <source>%1 wants to read a file in another folder: %2</source>
            <translation>%1 will eine Datei aus einem anderen Ordner lesen: %2</translation>
        </message>
        <message>
            <source>If the kubeconfig is your own, name it in KUBECONFIG</source>
            <translation>Wenn die kubeconfig Ihre eigene ist, nennen Sie sie in KUBECONFIG</translation>
        </message>
        <message>
            <source>Querying etcd needs all three: a certificate, its key and etcd's authority</source>
            <translation>Etcd wird mit einem Zertifikat, dessen Schlüssel und der Zertifizierungsstelle von etcd gefragt: Alle drei sind nötig</translation>
        </message>
        <message>
            <source>Name all three files, or none</source>
            <translation>Nennen Sie alle drei Dateien oder keine</translation>
        </message>
        <message>
            <source>This kubeconfig reads files on this computer. Are they meant for it?</source>
            <translation>Diese kubeconfig liest Dateien dieses Rechners. Sind sie dafür bestimmt?</translation>
        </message>
        <message>
            <source>What they hold may be sent to the server that the kubeconfig names.</source>
            <translation>Was sie enthalten, wird vielleicht an den Server gesendet, den die kubeconfig nennt.</translation>
        </message>
        <message>
            <source>Let them be read</source>
            <translation>Lesen erlauben</translation>
        </message>
        <message>
            <source>This kubeconfig reads files on this computer and may send their contents to its server: %1</source>
            <translation>Diese kubeconfig liest Dateien dieses Rechners und sendet ihren Inhalt vielleicht an ihren Server: %1</translation>
        </message>
        <message>
            <source>If they are meant for it, repeat with --accept-file FILE for each</source>
            <translation>Wenn sie dafür bestimmt sind, wiederholen Sie es mit --accept-file DATEI für jede</translation>
        </message>
        <message>
            <source>To sign in, this kubeconfig runs a program. Is it the right one?</source>
            <translation>Zur Anmeldung führt diese kubeconfig ein Programm aus. Ist es das richtige?</translation>
        </message>
        <message>
            <source>It runs with your permissions on this computer, now and whenever its credentials expire. You will be asked again if the program or its arguments change.</source>
            <translation>Es läuft mit Ihren Rechten auf diesem Rechner, jetzt und jedes Mal, wenn seine Zugangsdaten abgelaufen sind. Bei einem anderen Programm oder anderen Argumenten werden Sie wieder gefragt.</translation>
        </message>
        <message>
            <source>Let it run</source>
            <translation>Ausführen erlauben</translation>
        </message>
        <message>
            <source>To sign in, this kubeconfig runs a program: %1</source>
            <translation>Zur Anmeldung führt diese kubeconfig ein Programm aus: %1</translation>
        </message>
        <message>
            <source>If that is what it should do, repeat with --allow-plugin</source>
            <translation>Wenn sie das tun soll, wiederholen Sie es mit --allow-plugin</translation>
        </message>
        <message>
            <source>Give --etcd-cert, --etcd-key and --etcd-ca together</source>
            <translation>Geben Sie --etcd-cert, --etcd-key und --etcd-ca zusammen an</translation>
        </message>
        <message>
            <source>A kubeconfig opens a Kubernetes cluster, read-only at first.</source>
            <translation>Eine kubeconfig öffnet einen Kubernetes-Cluster, zunächst zum Lesen.</translation>
        </message>
        <message>
            <source>Which context of the kubeconfig?</source>
            <translation>Welcher Kontext der kubeconfig?</translation>
        </message>
        <message>
            <source>Etcd (optional)</source>
            <translation>Etcd (optional)</translation>
        </message>
        <message>
            <source>With these, each node's etcd is asked directly for its members, learners and leader. They are stored in this system's keychain.</source>
            <translation>Damit wird das etcd jedes Knotens selbst gefragt: wer Mitglied ist, wer nur lernt, wer führt. Sie kommen in den Schlüsselbund dieses Systems.</translation>
        </message>
        <message>
            <source>a Kubernetes cluster by its kubeconfig (several files as in KUBECONFIG)</source>
            <translation>ein Kubernetes-Cluster über seine kubeconfig (mehrere Dateien wie in KUBECONFIG)</translation>
        </message>
        <message>
            <source>the context of the kubeconfig (default: its current one)</source>
            <translation>der Kontext der kubeconfig (Vorgabe: der aktuelle)</translation>
        </message>
        <message>
            <source>let the kubeconfig run the program that it signs in with</source>
            <translation>die kubeconfig das Programm ausführen lassen, mit dem sie sich anmeldet</translation>
        </message>
        <message>
            <source>let the kubeconfig read this file next to it (may be repeated)</source>
            <translation>die kubeconfig diese Datei lesen lassen, die neben ihr liegt (auch mehrmals)</translation>
        </message>
        <message>
            <source>client certificate to query etcd directly; needs the next two</source>
            <translation>Client-Zertifikat, um etcd selbst zu fragen; braucht auch die nächsten beiden</translation>
        </message>
        <message>
            <source>Client certificate</source>
            <translation>Client-Zertifikat</translation>
        </message>
        <message>
            <source>its private key; goes into the keychain</source>
            <translation>sein privater Schlüssel; kommt in den Schlüsselbund</translation>
        </message>
        <message>
            <source>Its key</source>
            <translation>Sein Schlüssel</translation>
        </message>
        <message>
            <source>authority of etcd's servers</source>
            <translation>Zertifizierungsstelle der Server von etcd</translation>
        </message>
        <message>
            <source>Authority of etcd</source>
            <translation>Zertifizierungsstelle von etcd</translation>
        </message>
        <message>
            <source>Kubernetes takes no packages</source>
            <translation>Kubernetes nimmt keine Pakete an</translation>
        </message>
        <message>
            <source>Put it on the nodes by hand</source>
            <translation>Bringen Sie es von Hand auf die Knoten</translation>
        </message>
        <message>
            <source>This cluster's credentials are not stored here</source>
            <translation>Die Zugangsdaten dieses Clusters liegen hier nicht vor</translation>
        </message>
        <message>
            <source>Connect it once more with its kubeconfig file</source>
            <translation>Verbinden Sie ihn noch einmal mit seiner kubeconfig-Datei</translation>
        </message>
        <message>
            <source>This act needs a node</source>
            <translation>Diese Aktion braucht einen Knoten</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not a workload that can be redeployed</source>
            <translation>„%1“ ist kein Workload, der sich neu ausrollen lässt</translation>
        </message>
        <message>
            <source>Name a deployment, a statefulset or a daemonset</source>
            <translation>Nennen Sie ein Deployment, StatefulSet oder DaemonSet</translation>
        </message>
        <message>
            <source>The %1 %2 is paused: it replaces no instance</source>
            <translation>%1 %2 ist angehalten: Es ersetzt keine Instanz</translation>
        </message>
        <message>
            <source>Resume its rollout first</source>
            <translation>Setzen Sie zuerst seinen Rollout fort</translation>
        </message>
        <message>
            <source>The %1 %2 replaces an instance only when somebody deletes it</source>
            <translation>%1 %2 ersetzt eine Instanz nur, wenn jemand sie löscht</translation>
        </message>
        <message>
            <source>Change its update strategy, or delete its instances one by one</source>
            <translation>Ändern Sie seine Aktualisierungsstrategie oder löschen Sie seine Instanzen nacheinander</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not something that Kubernetes does</source>
            <translation>„%1“ ist nichts, was Kubernetes tut</translation>
        </message>
        <message>
            <source>Do it on the node itself</source>
            <translation>Tun Sie es am Knoten selbst</translation>
        </message>
        <message>
            <source>The cluster's provider runs the control plane</source>
            <translation>Der Anbieter des Clusters betreibt die Control Plane</translation>
        </message>
        <message>
            <source>Use the provider's console to change it</source>
            <translation>Ändern Sie sie in der Konsole des Anbieters</translation>
        </message>
        <message>
            <source>%1 takes no new work</source>
            <translation>%1 nimmt keine neue Arbeit an</translation>
        </message>
        <message>
            <source>%1 takes work again</source>
            <translation>%1 nimmt wieder Arbeit an</translation>
        </message>
        <message>
            <source>Nothing is known of the operation %1</source>
            <translation>Über den Vorgang %1 ist nichts bekannt</translation>
        </message>
        <message>
            <source>Look at the events of its pods</source>
            <translation>Sehen Sie sich die Ereignisse seiner Pods an</translation>
        </message>
        <message>
            <source>Reboot %1 yourself now (its console, IPMI, ssh). Quorate is watching: waiting for it to go down</source>
            <translation>Starten Sie %1 jetzt mit seinen eigenen Mitteln neu (Konsole, IPMI, ssh). Quorate beobachtet: Es wartet, bis er weg ist</translation>
        </message>
        <message>
            <source>Shut %1 down yourself now (its console, IPMI, ssh). Quorate is watching: waiting for it to go down</source>
            <translation>Fahren Sie %1 jetzt mit seinen eigenen Mitteln herunter (Konsole, IPMI, ssh). Quorate beobachtet: Es wartet, bis er weg ist</translation>
        </message>
        <message>
            <source>No API server can tell how %1 is: waiting for one that can</source>
            <translation>Kein API-Server kann sagen, wie es %1 geht: Warten auf einen, der es kann</translation>
        </message>
        <message>
            <source>The API server of %1 is not answering; its kubelet is not overdue yet</source>
            <translation>Der API-Server von %1 antwortet nicht; sein Kubelet wird noch nicht vermisst</translation>
        </message>
        <message>
            <source>the cluster does not list it any more</source>
            <translation>der Cluster führt ihn nicht mehr auf</translation>
        </message>
        <message>
            <source>its kubelet is silent</source>
            <translation>sein Kubelet schweigt</translation>
        </message>
        <message>
            <source>its API server does not answer, its kubelet is silent</source>
            <translation>sein API-Server antwortet nicht, sein Kubelet schweigt</translation>
        </message>
        <message>
            <source>%1 is off: %2</source>
            <translation>%1 ist aus: %2</translation>
        </message>
        <message>
            <source>%1 is gone (%2): waiting until it is back</source>
            <translation>%1 ist weg (%2): Warten, bis er wieder da ist</translation>
        </message>
        <message>
            <source>%1 was restarted: waiting until it is Ready</source>
            <translation>%1 wurde neu gestartet: Warten, bis er bereit ist</translation>
        </message>
        <message>
            <source>%1 is up: waiting until its API server is ready</source>
            <translation>%1 läuft: Warten, bis sein API-Server bereit ist</translation>
        </message>
        <message>
            <source>%1 was restarted and is Ready</source>
            <translation>%1 wurde neu gestartet und ist bereit</translation>
        </message>
        <message>
            <source>%1 was gone and is Ready again (its boot id is inconclusive)</source>
            <translation>%1 war weg und ist wieder bereit (seine Boot-ID sagt nichts über die Maschine)</translation>
        </message>
        <message>
            <source>%1 is back with the same boot id: it lost contact but did not restart. Reboot it now, or stop waiting</source>
            <translation>%1 ist mit derselben Boot-ID wieder da: Er war außer Kontakt, wurde aber nicht neu gestartet. Starten Sie ihn jetzt neu oder hören Sie auf zu warten</translation>
        </message>
        <message>
            <source>%1 is not back %2 after going down. Last: %3</source>
            <translation>%1 ist %2 nach seinem Weggang nicht wieder da. Zuletzt: %3</translation>
        </message>
        <message>
            <source>Look at its console. Nothing has to be undone; the cluster shows it as soon as it is back</source>
            <translation>Sehen Sie auf seine Konsole. Nichts muss zurückgenommen werden; der Cluster zeigt ihn, sobald er wieder da ist</translation>
        </message>
        <message>
            <source>%1 did not go down within %2. Last: %3</source>
            <translation>%1 ist innerhalb von %2 nicht weggegangen. Zuletzt: %3</translation>
        </message>
        <message>
            <source>Nothing was sent, so there is nothing to undo: start again when you are at the machine</source>
            <translation>Es wurde nichts gesendet, also muss nichts zurückgenommen werden: Beginnen Sie neu, wenn Sie an der Maschine sind</translation>
        </message>
        <message>
            <source>%1 and %2 more</source>
            <translation>%1 und %2 weitere</translation>
        </message>
        <message>
            <source>nothing recreates %1 elsewhere</source>
            <translation>niemand startet %1 an anderer Stelle neu</translation>
        </message>
        <message>
            <source>%1 would lose data that is kept on the node only</source>
            <translation>%1 würde Daten verlieren, die nur auf dem Knoten liegen</translation>
        </message>
        <message>
            <source>%1 cannot be drained without your consent: %2</source>
            <translation>%1 lässt sich nicht ohne Ihre Zustimmung räumen: %2</translation>
        </message>
        <message>
            <source>Drain it again and consent to losing them, or move them away first</source>
            <translation>Räumen Sie ihn noch einmal und stimmen Sie dem Verlust zu, oder verlagern Sie sie vorher</translation>
        </message>
        <message>
            <source>because it is being terminated</source>
            <translation>weil er gerade beendet wird</translation>
        </message>
        <message>
            <source>the namespace %1 is being deleted</source>
            <translation>der Namespace %1 wird gelöscht</translation>
        </message>
        <message>
            <source>disruption budget</source>
            <translation>Disruption Budget</translation>
        </message>
        <message>
            <source>the cluster has not heard from its kubelet, which has to end the pods</source>
            <translation>der Cluster hat nichts von seinem Kubelet gehört, der die Pods beenden muss</translation>
        </message>
        <message>
            <source>looking at the pods of %1</source>
            <translation>die Pods von %1 werden angesehen</translation>
        </message>
        <message>
            <source>%1 was uncordoned before it was empty: it takes work again</source>
            <translation>%1 wurde entsperrt, bevor er leer war: Er nimmt wieder Arbeit an</translation>
        </message>
        <message>
            <source>Find out who did it; then drain it again</source>
            <translation>Finden Sie heraus, wer das war; räumen Sie ihn dann noch einmal</translation>
        </message>
        <message>
            <source>The drain of %1 was stopped</source>
            <translation>Das Räumen von %1 wurde gestoppt</translation>
        </message>
        <message>
            <source>Pods that have moved stay where they are, and %1 takes no new work until it is resumed</source>
            <translation>Pods, die umgezogen sind, bleiben, wo sie sind, und %1 nimmt keine neue Arbeit an, bis er freigegeben wird</translation>
        </message>
        <message>
            <source>%1 of %2 pods have gone</source>
            <translation>%1 von %2 Pods sind weg</translation>
        </message>
        <message>
            <source>%1 waits (%2)</source>
            <translation>%1 wartet (%2)</translation>
        </message>
        <message>
            <source>%1 and %2 more wait (%3)</source>
            <translation>%1 und %2 weitere warten (%3)</translation>
        </message>
        <message>
            <source>See why the pods do not end; then drain it again</source>
            <translation>Sehen Sie nach, warum die Pods nicht enden; räumen Sie ihn dann noch einmal</translation>
        </message>
        <message>
            <source>Start the kubelet of %1; then drain it again</source>
            <translation>Starten Sie das Kubelet von %1; räumen Sie ihn dann noch einmal</translation>
        </message>
        <message>
            <source>Bring more instances up elsewhere, or change the budget; then drain it again</source>
            <translation>Starten Sie an anderer Stelle mehr Instanzen oder ändern Sie das Budget; räumen Sie ihn dann noch einmal</translation>
        </message>
        <message>
            <source>Fix what is blocking the pods; then drain it again</source>
            <translation>Klären Sie, worauf die Pods warten; räumen Sie ihn dann noch einmal</translation>
        </message>
        <message>
            <source>%1 is not empty after %2: %3</source>
            <translation>%1 ist nach %2 nicht leer: %3</translation>
        </message>
        <message>
            <source>; %1 stays cordoned</source>
            <translation>; %1 bleibt gesperrt</translation>
        </message>
        <message>
            <source>%1 is empty: %2 pods have gone</source>
            <translation>%1 ist leer: %2 Pods sind weg</translation>
        </message>
        <message>
            <source>%1 is drained: %2 pods have gone, but these replacements ignore the cordon and run there again: %3</source>
            <translation>%1 ist geleert: %2 Pods sind beendet, aber diese Ersatz-Pods ignorieren die Sperre und laufen wieder dort: %3</translation>
        </message>
        <message>
            <source>client certificate</source>
            <translation>Client-Zertifikat</translation>
        </message>
        <message>
            <source>Somebody else has changed this secret since it was read</source>
            <translation>Jemand anderes hat dieses Secret geändert, seit es gelesen wurde</translation>
        </message>
        <message>
            <source>Look at what is there now, and begin again</source>
            <translation>Sehen Sie sich an, was jetzt dort steht, und beginnen Sie neu</translation>
        </message>
        <message>
            <source>users of %1</source>
            <translation>Benutzer von %1</translation>
        </message>
        <message>
            <source>ingress %1/%2</source>
            <translation>Ingress %1/%2</translation>
        </message>
        <message>
            <source>The cluster itself would change the certificate that is sent to it (an admission webhook)</source>
            <translation>Der Cluster selbst würde das an ihn gesendete Zertifikat ändern (ein Admission-Webhook)</translation>
        </message>
        <message>
            <source>No member of etcd that knows a leader answers</source>
            <translation>Kein Mitglied von etcd, das einen Leader kennt, antwortet</translation>
        </message>
        <message>
            <source>Bring a majority of its members back first</source>
            <translation>Bringen Sie zuerst eine Mehrheit seiner Mitglieder zurück</translation>
        </message>
        <message>
            <source>%1 votes</source>
            <translation>%1 stimmt mit ab</translation>
        </message>
        <message>
            <source>%1 is getting the cluster's data</source>
            <translation>%1 bekommt die Daten des Clusters</translation>
        </message>
        <message>
            <source>Without etcd's client certificate, the impact of a membership change is unknown</source>
            <translation>Ohne das Client-Zertifikat für etcd kann niemand sagen, was eine Änderung der Mitglieder kostet</translation>
        </message>
        <message>
            <source>Connect the cluster once more with --etcd-cert, --etcd-key and --etcd-ca</source>
            <translation>Verbinden Sie den Cluster noch einmal mit --etcd-cert, --etcd-key und --etcd-ca</translation>
        </message>
        <message>
            <source>Etcd has not confirmed that the member is gone</source>
            <translation>Etcd hat nicht bestätigt, dass das Mitglied entfernt ist</translation>
        </message>
        <message>
            <source>Look at the members of etcd, and try again</source>
            <translation>Sehen Sie sich die Mitglieder von etcd an und versuchen Sie es erneut</translation>
        </message>
        <message>
            <source>It is not clear which etcd member belongs to %1. It may be one of these: %2</source>
            <translation>Es ist unklar, welches etcd-Mitglied zu %1 gehört. In Frage kommen: %2</translation>
        </message>
        <message>
            <source>Check etcd's member list, then give the member's name instead of the node's</source>
            <translation>Prüfen Sie die Mitgliederliste von etcd, und nennen Sie dann das Mitglied statt des Knotens</translation>
        </message>
        <message>
            <source>Without %1 only %2 of %3 etcd members are healthy, and %4 are needed</source>
            <translation>Ohne %1 sind nur %2 von %3 etcd-Mitgliedern gesund, und %4 sind nötig</translation>
        </message>
        <message>
            <source>Bring another member back first</source>
            <translation>Bringen Sie zuerst ein anderes Mitglied zurück</translation>
        </message>
        <message>
            <source>Etcd knows no member called %1</source>
            <translation>Etcd kennt kein Mitglied namens %1</translation>
        </message>
        <message>
            <source>Run the join command of the tool that made the cluster on it first</source>
            <translation>Führen Sie auf ihm zuerst den Beitrittsbefehl des Werkzeugs aus, mit dem der Cluster erstellt wurde</translation>
        </message>
        <message>
            <source>Only %1 of %2 etcd members are healthy. With %3 there are %4, and %5 are needed if it fails right away</source>
            <translation>Nur %1 von %2 Mitgliedern von etcd geht es gut. Mit %3 sind es %4, und %5 sind nötig, falls er gleich ausfällt</translation>
        </message>
        <message>
            <source>Bring the others back, or remove those that are lost, first</source>
            <translation>Bringen Sie zuerst die anderen zurück, oder entfernen Sie die verlorenen</translation>
        </message>
        <message>
            <source>Run the join command of the tool that made the cluster on the new machine. With kubeadm, run first on a member &quot;kubeadm init phase upload-certs --upload-certs&quot;, which prints a key, and &quot;kubeadm token create --print-join-command&quot;; then on the new machine what that prints, with &quot;--control-plane --certificate-key KEY&quot;. It follows etcd without a vote until it has all data. If it stays so, it is listed here, and joining it lets it vote.</source>
            <translation>Führen Sie auf der neuen Maschine den Beitrittsbefehl des Werkzeugs aus, mit dem der Cluster erstellt wurde. Mit kubeadm führen Sie zuerst auf einem Mitglied „kubeadm init phase upload-certs --upload-certs“ aus, das einen Schlüssel ausgibt, und „kubeadm token create --print-join-command“; dann auf der neuen Maschine, was dieser Befehl ausgibt, mit „--control-plane --certificate-key SCHLÜSSEL“. Sie folgt etcd ohne Stimme, bis sie alle Daten hat. Bleibt es dabei, steht sie hier in der Liste, und durch das Aufnehmen stimmt sie mit ab.</translation>
        </message>
        <message>
            <source>Somebody else has changed %1 meanwhile</source>
            <translation>Jemand anderes hat %1 inzwischen geändert</translation>
        </message>
        <message>
            <source>Read it again and look at the change</source>
            <translation>Lesen Sie es neu und sehen Sie sich die Änderung an</translation>
        </message>
        <message>
            <source>%1 has coordinated this cluster for %2%3</source>
            <translation>%1 koordiniert diesen Cluster seit %2%3</translation>
        </message>
        <message>
            <source>Ask the owner, or wait: unless it is renewed the lease ends in %1</source>
            <translation>Fragen Sie dort nach oder warten Sie: Wird die Sperre nicht erneuert, endet sie in %1</translation>
        </message>
        <message>
            <source>%1 does not hold the lease of this cluster any more</source>
            <translation>%1 hält die Sperre dieses Clusters nicht mehr</translation>
        </message>
        <message>
            <source>Take it again before anything else is changed</source>
            <translation>Nehmen Sie sie wieder, bevor etwas anderes geändert wird</translation>
        </message>
        <message>
            <source>There is no namespace &quot;%1&quot; to keep the maintenance lease in</source>
            <translation>Den Namespace „%1“ für die Wartungssperre gibt es nicht</translation>
        </message>
        <message>
            <source>Create it, or choose another one: quoratectl cluster lease-namespace NAME</source>
            <translation>Legen Sie ihn an oder wählen Sie einen anderen: quoratectl cluster lease-namespace NAME</translation>
        </message>
        <message>
            <source>Somebody else changed the lease just now</source>
            <translation>Jemand anderes hat die Sperre gerade geändert</translation>
        </message>
        <message>
            <source>Environment of container %1</source>
            <translation>Umgebung des Containers %1</translation>
        </message>
        <message>
            <source>ConfigMap %1/%2</source>
            <translation>ConfigMap %1/%2</translation>
        </message>
        <message>
            <source>The secret %1/%2 holds no certificate with its key</source>
            <translation>Das Secret %1/%2 enthält kein Zertifikat mit Schlüssel</translation>
        </message>
        <message>
            <source>Choose one of the type kubernetes.io/tls</source>
            <translation>Wählen Sie eines vom Typ kubernetes.io/tls</translation>
        </message>
        <message>
            <source>it does not accept the client certificate</source>
            <translation>es nimmt das Client-Zertifikat nicht an</translation>
        </message>
        <message>
            <source>it hung up after the client certificate was shown</source>
            <translation>es legte auf, nachdem das Client-Zertifikat gezeigt wurde</translation>
        </message>
        <message>
            <source>Give one that the authority of etcd has signed</source>
            <translation>Geben Sie eines an, das die Zertifizierungsstelle von etcd signiert hat</translation>
        </message>
        <message>
            <source>Etcd does not let it vote: %1</source>
            <translation>Etcd lässt ihn nicht mit abstimmen: %1</translation>
        </message>
        <message>
            <source>Etcd did not remove the member: %1</source>
            <translation>Etcd hat das Mitglied nicht entfernt: %1</translation>
        </message>
        <message>
            <source>it refuses every request</source>
            <translation>es lehnt jede Anfrage ab</translation>
        </message>
        <message>
            <source>The answer of etcd cannot be read: %1</source>
            <translation>Die Antwort von etcd ist nicht lesbar: %1</translation>
        </message>
        <message>
            <source>Check that the address is one of etcd's client addresses</source>
            <translation>Prüfen Sie, ob die Adresse eine der Client-Adressen von etcd ist</translation>
        </message>
        <message>
            <source>it is not a gRPC response</source>
            <translation>es ist keine gRPC-Antwort</translation>
        </message>
        <message>
            <source>it is incomplete</source>
            <translation>sie ist unvollständig</translation>
        </message>
        <message>
            <source>a member has no id</source>
            <translation>ein Mitglied hat keine ID</translation>
        </message>
        <message>
            <source>it lists no members</source>
            <translation>es führt keine Mitglieder auf</translation>
        </message>
        <message>
            <source>it does not say which member it is</source>
            <translation>es sagt nicht, welches Mitglied es ist</translation>
        </message>
        <message>
            <source>The client certificate expired on %1; renew it in the kubeconfig</source>
            <translation>Das Client-Zertifikat ist am %1 abgelaufen; erneuern Sie es in der kubeconfig</translation>
        </message>
        <message>
            <source>The proxy-url is not an address</source>
            <translation>Die proxy-url ist keine Adresse</translation>
        </message>
        <message>
            <source>A proxy reached by %1 is not supported</source>
            <translation>Ein Proxy, der über %1 erreicht wird, wird nicht unterstützt</translation>
        </message>
        <message>
            <source>Name the proxy as http://host:port, https://host:port or socks5://host:port</source>
            <translation>Geben Sie den Proxy als http://host:port, https://host:port oder socks5://host:port an</translation>
        </message>
        <message>
            <source>The list has more than %1 objects, or no end</source>
            <translation>Die Liste hat mehr als %1 Objekte oder kein Ende</translation>
        </message>
        <message>
            <source>Fix what it reports, then try again</source>
            <translation>Klären Sie, was darin steht, und versuchen Sie es dann erneut</translation>
        </message>
        <message>
            <source>Sign in again, or renew the credentials in the kubeconfig</source>
            <translation>Melden Sie sich noch einmal an oder erneuern Sie die Zugangsdaten in der kubeconfig</translation>
        </message>
        <message>
            <source>Ask the cluster's administrator for this right (RBAC)</source>
            <translation>Bitten Sie die Verwaltung des Clusters um dieses Recht (RBAC)</translation>
        </message>
        <message>
            <source>Look at the object again and repeat the change</source>
            <translation>Sehen Sie sich das Objekt noch einmal an und wiederholen Sie die Änderung</translation>
        </message>
        <message>
            <source>List again</source>
            <translation>Listen Sie noch einmal auf</translation>
        </message>
        <message>
            <source>Wait and try again</source>
            <translation>Warten Sie und versuchen Sie es erneut</translation>
        </message>
        <message>
            <source>Wait until the API server is ready</source>
            <translation>Warten Sie, bis der API-Server bereit ist</translation>
        </message>
        <message>
            <source>The API server answered with status %1</source>
            <translation>Der API-Server antwortete mit Status %1</translation>
        </message>
        <message>
            <source>&quot;%1&quot; cannot be the name of a namespace</source>
            <translation>„%1“ kann nicht der Name eines Namespace sein</translation>
        </message>
        <message>
            <source>A name has 1 to %1 lower-case letters, digits and hyphens, and begins and ends with a letter or digit (RFC 1123 label)</source>
            <translation>Ein Name hat 1 bis %1 Kleinbuchstaben, Ziffern und Bindestriche und beginnt und endet mit einem Buchstaben oder einer Ziffer (RFC-1123-Label)</translation>
        </message>
        <message>
            <source>A line of the watch is not a change</source>
            <translation>Eine Zeile des Watch ist keine Änderung</translation>
        </message>
        <message>
            <source>The changes are too long, or arrive too fast, to process</source>
            <translation>Die Änderungen kommen in Zeilen oder schneller, als sie aufgenommen werden können</translation>
        </message>
        <message>
            <source>What the keychain holds for etcd cannot be read</source>
            <translation>Was der Schlüsselbund für etcd enthält, ist nicht lesbar</translation>
        </message>
        <message>
            <source>Give etcd's certificate, key and authority once more</source>
            <translation>Geben Sie Zertifikat, Schlüssel und Zertifizierungsstelle von etcd noch einmal an</translation>
        </message>
        <message>
            <source>Etcd's client certificate</source>
            <translation>Client-Zertifikat für etcd</translation>
        </message>
        <message>
            <source>The key of etcd's client certificate</source>
            <translation>Schlüssel des Client-Zertifikats für etcd</translation>
        </message>
        <message>
            <source>The authority of etcd</source>
            <translation>Zertifizierungsstelle von etcd</translation>
        </message>
        <message>
            <source>The authority of etcd holds no certificate in PEM form</source>
            <translation>Die Zertifizierungsstelle von etcd enthält kein Zertifikat in PEM-Form</translation>
        </message>
        <message>
            <source>With kubeadm it is /etc/kubernetes/pki/etcd/ca.crt</source>
            <translation>Bei kubeadm ist es /etc/kubernetes/pki/etcd/ca.crt</translation>
        </message>
        <message>
            <source>What the credential plug-in printed cannot be used: </source>
            <translation>Was das Plug-in für Zugangsdaten ausgab, ist nicht verwendbar: </translation>
        </message>
        <message>
            <source>Run it in a terminal and look at what it prints; update it</source>
            <translation>Führen Sie es in einem Terminal aus und sehen Sie sich die Ausgabe an; aktualisieren Sie es</translation>
        </message>
        <message>
            <source>%1 (a link to %2)</source>
            <translation>%1 (ein Verweis auf %2)</translation>
        </message>
        <message>
            <source>The credential plug-in %1 needs a terminal to ask in</source>
            <translation>Das Plug-in für Zugangsdaten %1 braucht ein Terminal für seine Fragen</translation>
        </message>
        <message>
            <source>Sign in with it in a terminal first, and set its interactiveMode to IfAvailable</source>
            <translation>Melden Sie sich zuerst damit in einem Terminal an und setzen Sie sein interactiveMode auf IfAvailable</translation>
        </message>
        <message>
            <source>The credential plug-in %1 is not there, or may not be run</source>
            <translation>Das Plug-in für Zugangsdaten %1 ist nicht da oder darf nicht ausgeführt werden</translation>
        </message>
        <message>
            <source>Install it, or correct its path</source>
            <translation>Installieren Sie es oder berichtigen Sie seinen Pfad</translation>
        </message>
        <message>
            <source>it is not one JSON object</source>
            <translation>es ist nicht ein einzelnes JSON-Objekt</translation>
        </message>
        <message>
            <source>it is not an ExecCredential</source>
            <translation>es ist kein ExecCredential</translation>
        </message>
        <message>
            <source>its apiVersion is &quot;%1&quot;, the kubeconfig says %2</source>
            <translation>seine apiVersion ist „%1“, die kubeconfig sagt %2</translation>
        </message>
        <message>
            <source>it holds no token and no certificate</source>
            <translation>es enthält kein Token und kein Zertifikat</translation>
        </message>
        <message>
            <source>its token has a line break or another control character in it</source>
            <translation>sein Token enthält einen Zeilenumbruch oder ein anderes Steuerzeichen</translation>
        </message>
        <message>
            <source>the certificate or its key is missing</source>
            <translation>das Zertifikat oder sein Schlüssel fehlt</translation>
        </message>
        <message>
            <source>its expirationTimestamp is not a time</source>
            <translation>sein expirationTimestamp ist keine Zeit</translation>
        </message>
        <message>
            <source>The credential plug-in %1 did not answer within %2 s%3</source>
            <translation>Das Plug-in für Zugangsdaten %1 antwortete nicht innerhalb von %2 s%3</translation>
        </message>
        <message>
            <source>Run it in a terminal: it may wait for somebody to sign in</source>
            <translation>Führen Sie es in einem Terminal aus: Vielleicht wartet es darauf, dass sich jemand anmeldet</translation>
        </message>
        <message>
            <source>The credential plug-in printed more than %1 bytes</source>
            <translation>Das Plug-in für Zugangsdaten gab mehr als %1 Bytes aus</translation>
        </message>
        <message>
            <source>Run it in a terminal and look at what it prints</source>
            <translation>Führen Sie es in einem Terminal aus und sehen Sie sich die Ausgabe an</translation>
        </message>
        <message>
            <source>The credential plug-in %1 cannot be started: %2</source>
            <translation>Das Plug-in für Zugangsdaten %1 lässt sich nicht starten: %2</translation>
        </message>
        <message>
            <source>Check that it is a program for this machine</source>
            <translation>Prüfen Sie, ob es ein Programm für diese Maschine ist</translation>
        </message>
        <message>
            <source>ended with code %1</source>
            <translation>endete mit Code %1</translation>
        </message>
        <message>
            <source>The credential plug-in %1 %2%3</source>
            <translation>Das Plug-in für Zugangsdaten %1 %2%3</translation>
        </message>
        <message>
            <source>Run it in a terminal; sign in with it if it says so</source>
            <translation>Führen Sie es in einem Terminal aus; melden Sie sich damit an, wenn es das verlangt</translation>
        </message>
        <message>
            <source>The credential plug-in may not be run: %1</source>
            <translation>Das Plug-in für Zugangsdaten darf nicht ausgeführt werden: %1</translation>
        </message>
        <message>
            <source>Connect again and allow it, or use other credentials</source>
            <translation>Verbinden Sie erneut und erlauben Sie es, oder verwenden Sie andere Zugangsdaten</translation>
        </message>
        <message>
            <source>user %1: tokenFile</source>
            <translation>Benutzer %1: tokenFile</translation>
        </message>
        <message>
            <source>the token has a line break or another control character in it</source>
            <translation>das Token enthält einen Zeilenumbruch oder ein anderes Steuerzeichen</translation>
        </message>
        <message>
            <source>Put only the token in the file, on one line</source>
            <translation>Die Datei soll nur das Token enthalten, in einer Zeile</translation>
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
            <source>Waiting for %1, which signs in; it has %2 s</source>
            <translation>Warten auf %1, das die Anmeldung vornimmt; es hat %2 s</translation>
        </message>
        <message>
            <source>Put the file there, or correct its name in the kubeconfig</source>
            <translation>Legen Sie die Datei dorthin oder berichtigen Sie ihren Namen in der kubeconfig</translation>
        </message>
        <message>
            <source>The client certificate holds no certificate in PEM form</source>
            <translation>Das Client-Zertifikat enthält kein Zertifikat in PEM-Form</translation>
        </message>
        <message>
            <source>It begins with -----BEGIN CERTIFICATE-----</source>
            <translation>Es beginnt mit -----BEGIN CERTIFICATE-----</translation>
        </message>
        <message>
            <source>The private key is encrypted, which clients of Kubernetes do not accept</source>
            <translation>Der private Schlüssel ist verschlüsselt, was Kubernetes-Clients nicht annehmen</translation>
        </message>
        <message>
            <source>The client key holds no private key in PEM form</source>
            <translation>Der Client-Schlüssel enthält keinen privaten Schlüssel in PEM-Form</translation>
        </message>
        <message>
            <source>Write it decrypted (openssl pkey)</source>
            <translation>Schreiben Sie ihn unverschlüsselt (openssl pkey)</translation>
        </message>
        <message>
            <source>It is PKCS#1, PKCS#8 or SEC1, and begins with -----BEGIN …PRIVATE KEY-----</source>
            <translation>Er ist PKCS#1, PKCS#8 oder SEC1 und beginnt mit -----BEGIN …PRIVATE KEY-----</translation>
        </message>
        <message>
            <source>The private key does not belong to the client certificate</source>
            <translation>Der private Schlüssel gehört nicht zum Client-Zertifikat</translation>
        </message>
        <message>
            <source>Take both from the same place</source>
            <translation>Nehmen Sie beide von derselben Stelle</translation>
        </message>
        <message>
            <source>The private key is neither RSA, EC nor Ed25519</source>
            <translation>Der private Schlüssel ist weder RSA noch EC noch Ed25519</translation>
        </message>
        <message>
            <source>Have a client certificate made with a key of one of these</source>
            <translation>Lassen Sie ein Client-Zertifikat mit einem solchen Schlüssel erstellen</translation>
        </message>
        <message>
            <source>The list has %1 kubeconfig files; at most %2 are read</source>
            <translation>Die Liste hat %1 kubeconfig-Dateien; gelesen werden höchstens %2</translation>
        </message>
        <message>
            <source>Shorten the list in KUBECONFIG</source>
            <translation>Kürzen Sie die Liste in KUBECONFIG</translation>
        </message>
        <message>
            <source>%1 does not exist and was left out</source>
            <translation>%1 existiert nicht und wurde ausgelassen</translation>
        </message>
        <message>
            <source>it names no current context</source>
            <translation>sie nennt keinen aktuellen Kontext</translation>
        </message>
        <message>
            <source>Choose one of its contexts: %1</source>
            <translation>Wählen Sie einen ihrer Kontexte: %1</translation>
        </message>
        <message>
            <source>there is no context &quot;%1&quot;</source>
            <translation>den Kontext „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>context %1: there is no cluster &quot;%2&quot;</source>
            <translation>Kontext %1: Den Cluster „%2“ gibt es nicht</translation>
        </message>
        <message>
            <source>Name one of: %1</source>
            <translation>Nennen Sie einen von: %1</translation>
        </message>
        <message>
            <source>context %1: there is no user &quot;%2&quot;</source>
            <translation>Kontext %1: Den Benutzer „%2“ gibt es nicht</translation>
        </message>
        <message>
            <source>a list (- …)</source>
            <translation>eine Liste (- …)</translation>
        </message>
        <message>
            <source>a map (name: value)</source>
            <translation>eine Zuordnung (name: wert)</translation>
        </message>
        <message>
            <source>this is a &quot;%1&quot;, not a kubeconfig</source>
            <translation>das ist „%1“, keine kubeconfig</translation>
        </message>
        <message>
            <source>Choose a file of kind Config</source>
            <translation>Wählen Sie eine Datei der Art Config</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not known; it must be v1</source>
            <translation>„%1“ ist nicht bekannt; es muss v1 sein</translation>
        </message>
        <message>
            <source>must be </source>
            <translation>muss sein: </translation>
        </message>
        <message>
            <source>&quot;%1&quot; is there twice</source>
            <translation>„%1“ steht doppelt da</translation>
        </message>
        <message>
            <source>Rename or remove one of them</source>
            <translation>Benennen Sie eines davon um oder entfernen Sie es</translation>
        </message>
        <message>
            <source>must be true or false, without quotation marks</source>
            <translation>muss true oder false sein, ohne Anführungszeichen</translation>
        </message>
        <message>
            <source>must be a text</source>
            <translation>muss ein Text sein</translation>
        </message>
        <message>
            <source>%1: the field %2 is not known and not used</source>
            <translation>%1: Das Feld %2 ist nicht bekannt und wird nicht verwendet</translation>
        </message>
        <message>
            <source>must be a map (name: value)</source>
            <translation>muss eine Zuordnung sein (name: wert)</translation>
        </message>
        <message>
            <source>must be the name of a variable</source>
            <translation>muss der Name einer Variablen sein</translation>
        </message>
        <message>
            <source>is not base64</source>
            <translation>ist kein base64</translation>
        </message>
        <message>
            <source>Encode the PEM file again (base64 -w0 FILE), or name the file with the field without -data</source>
            <translation>Kodieren Sie die PEM-Datei noch einmal (base64 -w0 DATEI) oder nennen Sie die Datei im Feld ohne -data</translation>
        </message>
        <message>
            <source>cluster %1: %2</source>
            <translation>Cluster %1: %2</translation>
        </message>
        <message>
            <source>it has no server</source>
            <translation>er hat keinen Server</translation>
        </message>
        <message>
            <source>its server is not an address</source>
            <translation>sein Server ist keine Adresse</translation>
        </message>
        <message>
            <source>its server is reached by %1, not by https</source>
            <translation>sein Server wird über %1 erreicht, nicht über https</translation>
        </message>
        <message>
            <source>Use the cluster's https address: what is read without TLS cannot be relied on</source>
            <translation>Verwenden Sie die https-Adresse des Clusters: Auf das, was ohne TLS gelesen wird, ist kein Verlass</translation>
        </message>
        <message>
            <source>its server has more than a host, a port and a path</source>
            <translation>sein Server hat mehr als einen Host, einen Port und einen Pfad</translation>
        </message>
        <message>
            <source>as-groups or as-user-extra</source>
            <translation>as-groups oder as-user-extra</translation>
        </message>
        <message>
            <source>user %1: %2</source>
            <translation>Benutzer %1: %2</translation>
        </message>
        <message>
            <source>%1: %2 and %2-data are both there; the data is used</source>
            <translation>%1: %2 und %2-data sind beide da; verwendet werden die Daten</translation>
        </message>
        <message>
            <source>%1 is a gateway in front of the cluster. Of several control-plane nodes it cannot tell which has a working etcd; for that, use a kubeconfig that names the cluster's own API server</source>
            <translation>%1 ist ein Gateway vor dem Cluster. Bei mehreren Control-Plane-Knoten kann es nicht sagen, welcher ein funktionierendes etcd hat; verwenden Sie dafür eine kubeconfig, die den eigenen API-Server des Clusters nennt</translation>
        </message>
        <message>
            <source>cluster %1: its tls-server-name is not a host</source>
            <translation>Cluster %1: sein tls-server-name ist kein Host</translation>
        </message>
        <message>
            <source>Write the name that the server's certificate has</source>
            <translation>Schreiben Sie den Namen, den das Zertifikat des Servers hat</translation>
        </message>
        <message>
            <source>cluster %1</source>
            <translation>Cluster %1</translation>
        </message>
        <message>
            <source>The kubeconfig asks to verify nothing (insecure-skip-tls-verify); the server's certificate must be looked at and accepted once</source>
            <translation>Die kubeconfig verlangt, nichts zu prüfen (insecure-skip-tls-verify); das Zertifikat des Servers muss einmal angesehen und angenommen werden</translation>
        </message>
        <message>
            <source>: it contradicts insecure-skip-tls-verify</source>
            <translation>: widerspricht insecure-skip-tls-verify</translation>
        </message>
        <message>
            <source>Remove insecure-skip-tls-verify</source>
            <translation>Entfernen Sie insecure-skip-tls-verify</translation>
        </message>
        <message>
            <source>: it holds no certificate in PEM form</source>
            <translation>: enthält kein Zertifikat in PEM-Form</translation>
        </message>
        <message>
            <source>the auth-provider &quot;oidc&quot; has no id-token yet</source>
            <translation>der auth-provider „oidc“ hat noch kein id-token</translation>
        </message>
        <message>
            <source>Run any kubectl command, which fetches one</source>
            <translation>Führen Sie einen beliebigen kubectl-Befehl aus, der eines abruft</translation>
        </message>
        <message>
            <source>Quorate does not refresh the OIDC id-token. When it expires, run any kubectl command and connect again, or use an exec plug-in such as kubelogin</source>
            <translation>Quorate erneuert das OIDC-id-token nicht. Wenn es abläuft, führen Sie einen kubectl-Befehl aus und verbinden sich erneut, oder verwenden Sie ein exec-Plug-in wie kubelogin</translation>
        </message>
        <message>
            <source>the auth-provider &quot;%1&quot; is of a kind that clients no longer support</source>
            <translation>der auth-provider „%1“ ist von einer Art, die Clients nicht mehr unterstützen</translation>
        </message>
        <message>
            <source>Use the exec plug-in of your provider instead, such as gke-gcloud-auth-plugin or kubelogin</source>
            <translation>Verwenden Sie stattdessen das Exec-Plug-in Ihres Anbieters, etwa gke-gcloud-auth-plugin oder kubelogin</translation>
        </message>
        <message>
            <source>its %1 has a line break or another control character in it</source>
            <translation>enthält einen Zeilenumbruch oder ein anderes Steuerzeichen: %1</translation>
        </message>
        <message>
            <source>Write it on one line; after a | YAML keeps the line break</source>
            <translation>Schreiben Sie es in eine Zeile; nach einem | behält YAML den Zeilenumbruch</translation>
        </message>
        <message>
            <source>it has a token and a password; which one is meant?</source>
            <translation>er hat ein Token und ein Passwort; welches ist gemeint?</translation>
        </message>
        <message>
            <source>Remove one of them</source>
            <translation>Entfernen Sie eines davon</translation>
        </message>
        <message>
            <source>%1: user %2 has token and tokenFile; the file is used as long as it can be read</source>
            <translation>%1: Benutzer %2 hat token und tokenFile; die Datei wird verwendet, solange sie lesbar ist</translation>
        </message>
        <message>
            <source>it has a client-certificate but no client-key</source>
            <translation>er hat ein client-certificate, aber keinen client-key</translation>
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
            <source>: client-certificate</source>
            <translation>: client-certificate</translation>
        </message>
        <message>
            <source>: client-key</source>
            <translation>: client-key</translation>
        </message>
        <message>
            <source>client.authentication.k8s.io/v1 or client.authentication.k8s.io/v1beta1</source>
            <translation>client.authentication.k8s.io/v1 oder client.authentication.k8s.io/v1beta1</translation>
        </message>
        <message>
            <source>its exec plug-in has no command</source>
            <translation>sein Exec-Plug-in hat keinen Befehl</translation>
        </message>
        <message>
            <source>Name the program in exec.command</source>
            <translation>Nennen Sie das Programm in exec.command</translation>
        </message>
        <message>
            <source>its exec plug-in has no apiVersion</source>
            <translation>sein Exec-Plug-in hat keine apiVersion</translation>
        </message>
        <message>
            <source>the apiVersion &quot;%1&quot; of its exec plug-in is not supported</source>
            <translation>die apiVersion „%1“ seines Exec-Plug-ins wird nicht unterstützt</translation>
        </message>
        <message>
            <source>Set exec.apiVersion to %1, as the plug-in's version offers</source>
            <translation>Setzen Sie exec.apiVersion auf %1, wie es die Version des Plug-ins anbietet</translation>
        </message>
        <message>
            <source>its exec plug-in has no interactiveMode</source>
            <translation>sein Exec-Plug-in hat keinen interactiveMode</translation>
        </message>
        <message>
            <source>Set exec.interactiveMode to Never or IfAvailable</source>
            <translation>Setzen Sie exec.interactiveMode auf Never oder IfAvailable</translation>
        </message>
        <message>
            <source>the interactiveMode &quot;%1&quot; of its exec plug-in is not known</source>
            <translation>der interactiveMode „%1“ seines Exec-Plug-ins ist nicht bekannt</translation>
        </message>
        <message>
            <source>It may be Never, IfAvailable or Always</source>
            <translation>Möglich sind Never, IfAvailable und Always</translation>
        </message>
        <message>
            <source>as-uid, as-groups and as-user-extra need a user</source>
            <translation>as-uid, as-groups und as-user-extra brauchen einen Benutzer</translation>
        </message>
        <message>
            <source>Add the field as</source>
            <translation>Fügen Sie das Feld as hinzu</translation>
        </message>
        <message>
            <source>The API server does not say what this user may do</source>
            <translation>Der API-Server sagt nicht, was dieser Benutzer darf</translation>
        </message>
        <message>
            <source>it is not known yet whether this user may %1</source>
            <translation>es ist noch nicht bekannt, ob dieser Benutzer dies darf: %1</translation>
        </message>
        <message>
            <source>this user may not %1%2</source>
            <translation>dieser Benutzer darf dies nicht: %1%2</translation>
        </message>
        <message>
            <source>The cluster's rules forbid it: </source>
            <translation>Die Regeln des Clusters verbieten es: </translation>
        </message>
        <message>
            <source>It had not answered for a while</source>
            <translation>Er hatte eine Weile nicht geantwortet</translation>
        </message>
        <message>
            <source>not confirmed by its cluster</source>
            <translation>von seinem Cluster nicht bestätigt</translation>
        </message>
        <message>
            <source>it has no API server, so its state is that of its kubelet</source>
            <translation>er hat keinen API-Server, daher gilt der Zustand seines Kubelets</translation>
        </message>
        <message>
            <source>etcd is slow</source>
            <translation>etcd ist langsam</translation>
        </message>
        <message>
            <source>it is short of memory</source>
            <translation>ihm fehlt Arbeitsspeicher</translation>
        </message>
        <message>
            <source>it is short of disk space</source>
            <translation>ihm fehlt Plattenplatz</translation>
        </message>
        <message>
            <source>it is short of process ids</source>
            <translation>ihm fehlen Prozess-IDs</translation>
        </message>
        <message>
            <source>its network is not set up</source>
            <translation>sein Netzwerk ist nicht eingerichtet</translation>
        </message>
        <message>
            <source>its kubelet has not reported yet</source>
            <translation>sein Kubelet hat sich noch nicht gemeldet</translation>
        </message>
        <message>
            <source>the cluster has not heard from its kubelet</source>
            <translation>der Cluster hat nichts von seinem Kubelet gehört</translation>
        </message>
        <message>
            <source>its kubelet is not ready</source>
            <translation>sein Kubelet ist nicht bereit</translation>
        </message>
        <message>
            <source>it has no vote in etcd</source>
            <translation>er hat keine Stimme in etcd</translation>
        </message>
        <message>
            <source>it takes no new work (cordoned)</source>
            <translation>er nimmt keine neue Arbeit an (gesperrt)</translation>
        </message>
        <message>
            <source>etcd's client certificate or a confirmed list of voters</source>
            <translation>das Client-Zertifikat von etcd oder eine bestätigte Liste der Stimmberechtigten</translation>
        </message>
        <message>
            <source>it cannot list the nodes: those that serve the API are counted as voters</source>
            <translation>er kann die Knoten nicht aufführen: Die, die die API bedienen, zählen als Stimmberechtigte</translation>
        </message>
        <message>
            <source>the API server does not list its own node</source>
            <translation>der API-Server führt seinen eigenen Knoten nicht auf</translation>
        </message>
        <message>
            <source>its API server is slow to respond</source>
            <translation>sein API-Server antwortet langsam</translation>
        </message>
        <message>
            <source>nothing says which nodes hold etcd: those that serve the API are counted as its voters</source>
            <translation>nichts sagt, welche Knoten etcd haben: Die, die die API bedienen, zählen als seine Stimmberechtigten</translation>
        </message>
        <message>
            <source>its etcd does not answer</source>
            <translation>sein etcd antwortet nicht</translation>
        </message>
        <message>
            <source>its etcd has no contact with a majority</source>
            <translation>sein etcd hat keinen Kontakt zu einer Mehrheit</translation>
        </message>
        <message>
            <source>its check of etcd fails</source>
            <translation>seine Prüfung von etcd schlägt fehl</translation>
        </message>
        <message>
            <source>readyz does not answer</source>
            <translation>readyz antwortet nicht</translation>
        </message>
        <message>
            <source>its livez fails</source>
            <translation>sein livez schlägt fehl</translation>
        </message>
        <message>
            <source>its own etcd knows no leader</source>
            <translation>sein eigenes etcd kennt keinen Leader</translation>
        </message>
        <message>
            <source>etcd is silent</source>
            <translation>etcd schweigt</translation>
        </message>
        <message>
            <source>its API server is shutting down</source>
            <translation>sein API-Server fährt herunter</translation>
        </message>
        <message>
            <source>its readyz fails</source>
            <translation>sein readyz schlägt fehl</translation>
        </message>
        <message>
            <source>etcd calls itself unhealthy</source>
            <translation>etcd nennt sich selbst nicht gesund</translation>
        </message>
        <message>
            <source>its etcd could not be asked directly</source>
            <translation>sein etcd konnte nicht selbst gefragt werden</translation>
        </message>
        <message>
            <source>etcd raises an alarm</source>
            <translation>etcd schlägt Alarm</translation>
        </message>
        <message>
            <source>connection refused</source>
            <translation>Verbindung abgelehnt</translation>
        </message>
        <message>
            <source>connection error</source>
            <translation>Verbindungsfehler</translation>
        </message>
        <message>
            <source>transport is closing</source>
            <translation>Transport wird geschlossen</translation>
        </message>
        <message>
            <source>no leader</source>
            <translation>kein Leader</translation>
        </message>
        <message>
            <source>deadline exceeded</source>
            <translation>Frist überschritten</translation>
        </message>
        <message>
            <source>timed out</source>
            <translation>Zeit abgelaufen</translation>
        </message>
        <message>
            <source>%1 has not listed the nodes yet</source>
            <translation>%1 hat die Knoten noch nicht aufgeführt</translation>
        </message>
        <message>
            <source>The cluster has no node &quot;%1&quot;</source>
            <translation>Der Cluster hat keinen Knoten „%1“</translation>
        </message>
        <message>
            <source>Check the name; nodes can be removed at any time</source>
            <translation>Prüfen Sie den Namen; Knoten können jederzeit entfernt werden</translation>
        </message>
        <message>
            <source>The API server lists a node without a name</source>
            <translation>Der API-Server führt einen Knoten ohne Namen auf</translation>
        </message>
        <message>
            <source>The API server gives a lease without a name</source>
            <translation>Der API-Server liefert eine Lease ohne Namen</translation>
        </message>
        <message>
            <source>etcd member </source>
            <translation>etcd-Mitglied </translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not a node of this cluster</source>
            <translation>„%1“ ist kein Knoten dieses Clusters</translation>
        </message>
        <message>
            <source>The cluster has no API server to ask</source>
            <translation>Der Cluster hat keinen API-Server, der sich fragen ließe</translation>
        </message>
        <message>
            <source>The kubeconfig names %1, which is no node's own address (a load balancer?). Only the node's own API server can tell of its etcd: let this computer reach %2 port %3 directly</source>
            <translation>Die kubeconfig nennt %1, was nicht die eigene Adresse eines Knotens ist (ein Load Balancer?). Nur der eigene API-Server des Knotens kann über sein etcd Auskunft geben: Lassen Sie diesen Rechner %2 Port %3 direkt erreichen</translation>
        </message>
        <message>
            <source>The API server lists %1 without a name</source>
            <translation>Der API-Server führt %1 ohne Namen auf</translation>
        </message>
        <message>
            <source>a pod</source>
            <translation>einen Pod</translation>
        </message>
        <message>
            <source>a workload</source>
            <translation>einen Workload</translation>
        </message>
        <message>
            <source>it has made no progress within its own limit (%1 of %2 new instances are available)</source>
            <translation>er kam innerhalb seiner eigenen Grenze nicht voran (%1 von %2 neuen Instanzen sind verfügbar)</translation>
        </message>
        <message>
            <source>the cluster has not taken note of it yet</source>
            <translation>der Cluster hat es noch nicht zur Kenntnis genommen</translation>
        </message>
        <message>
            <source>%1 of %2 instances are new</source>
            <translation>%1 von %2 Instanzen sind neu</translation>
        </message>
        <message>
            <source>%1 old instances terminating</source>
            <translation>%1 alte Instanzen enden noch</translation>
        </message>
        <message>
            <source>%1 of %2 new instances are available</source>
            <translation>%1 von %2 neuen Instanzen sind verfügbar</translation>
        </message>
        <message>
            <source>all %1 instances are new and available</source>
            <translation>alle %1 Instanzen sind neu und verfügbar</translation>
        </message>
        <message>
            <source>budget %1: %2 of %3 must stay healthy, %4 are</source>
            <translation>Budget %1: %2 von %3 müssen gesund bleiben, %4 sind es</translation>
        </message>
        <message>
            <source>a disruption budget</source>
            <translation>ein Disruption Budget</translation>
        </message>
        <message>
            <source>an event</source>
            <translation>ein Ereignis</translation>
        </message>
        <message>
            <source>%1 cannot be written: %2</source>
            <translation>%1 lässt sich nicht schreiben: %2</translation>
        </message>
        <message>
            <source>Choose a folder that you can write to, with enough room</source>
            <translation>Wählen Sie einen Ordner, in den Sie schreiben dürfen und der genug Platz hat</translation>
        </message>
        <message>
            <source>it cannot be synced</source>
            <translation>es lässt sich nicht auf den Datenträger schreiben</translation>
        </message>
        <message>
            <source>The backup that arrived is not the one that the node listed</source>
            <translation>Die angekommene Sicherung ist nicht die, die der Knoten aufgeführt hat</translation>
        </message>
        <message>
            <source>Take the backup again</source>
            <translation>Erstellen Sie die Sicherung noch einmal</translation>
        </message>
        <message>
            <source>The node does not list backup %1</source>
            <translation>Der Knoten führt die Sicherung %1 nicht auf</translation>
        </message>
        <message>
            <source>the folder cannot be made</source>
            <translation>der Ordner lässt sich nicht anlegen</translation>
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
            <source>The backup was made but could not be downloaded</source>
            <translation>Die Sicherung wurde erstellt, ließ sich aber nicht herunterladen</translation>
        </message>
        <message>
            <source>an id of 1 to %1 characters</source>
            <translation>eine ID mit 1 bis %1 Zeichen</translation>
        </message>
        <message>
            <source>a number that is not negative</source>
            <translation>eine Zahl, die nicht negativ ist</translation>
        </message>
        <message>
            <source>a version like 14.2.0</source>
            <translation>eine Version wie 14.2.0</translation>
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
            <source>from 1 to %1</source>
            <translation>von 1 bis %1</translation>
        </message>
        <message>
            <source>running, succeeded or failed</source>
            <translation>running, succeeded oder failed</translation>
        </message>
        <message>
            <source>The node could not do it</source>
            <translation>Der Knoten konnte es nicht tun</translation>
        </message>
        <message>
            <source>16 to %1 printable characters</source>
            <translation>16 bis %1 druckbare Zeichen</translation>
        </message>
        <message>
            <source>each member once</source>
            <translation>jedes Mitglied einmal</translation>
        </message>
        <message>
            <source>at most the length</source>
            <translation>höchstens die Länge</translation>
        </message>
        <message>
            <source>a lease or null</source>
            <translation>eine Sperre oder null</translation>
        </message>
        <message>
            <source>The node says yes to the lease but names another owner</source>
            <translation>Der Knoten bestätigt die Sperre, nennt aber einen anderen Inhaber</translation>
        </message>
        <message>
            <source>The node at this address calls itself &quot;%1&quot;, not &quot;%2&quot;</source>
            <translation>Der Knoten unter dieser Adresse nennt sich „%1“, nicht „%2“</translation>
        </message>
        <message>
            <source>Correct the addresses of the cluster</source>
            <translation>Berichtigen Sie die Adressen des Clusters</translation>
        </message>
        <message>
            <source>No node of the cluster has operation %1</source>
            <translation>Kein Knoten des Clusters kennt den Vorgang %1</translation>
        </message>
        <message>
            <source>A backup needs a folder of this workstation</source>
            <translation>Eine Sicherung braucht einen Ordner dieses Arbeitsplatzes</translation>
        </message>
        <message>
            <source>Choose a folder</source>
            <translation>Wählen Sie einen Ordner</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not something a node can be asked to do</source>
            <translation>„%1“ ist nichts, was einem Knoten aufgetragen wird</translation>
        </message>
        <message>
            <source>cluster certificate</source>
            <translation>Zertifikat des Clusters</translation>
        </message>
        <message>
            <source>all users of the cluster</source>
            <translation>alle Benutzer des Clusters</translation>
        </message>
        <message>
            <source>The cluster asks for a password</source>
            <translation>Der Cluster verlangt ein Passwort</translation>
        </message>
        <message>
            <source>Sign in with another user or password</source>
            <translation>Melden Sie sich mit einem anderen Benutzer oder Passwort an</translation>
        </message>
        <message>
            <source>The cluster has no node</source>
            <translation>Der Cluster hat keinen Knoten</translation>
        </message>
        <message>
            <source>one certificate as PEM</source>
            <translation>ein Zertifikat als PEM</translation>
        </message>
        <message>
            <source>standalone, primary or replica</source>
            <translation>standalone, primary oder replica</translation>
        </message>
        <message>
            <source>Fix that, then test again</source>
            <translation>Beheben Sie das und testen Sie dann erneut</translation>
        </message>
        <message>
            <source>%1 of %2 instances keep the old properties until it is redeployed</source>
            <translation>%1 von %2 Instanzen laufen mit alten Eigenschaften weiter, bis neu ausgerollt wird</translation>
        </message>
        <message>
            <source>The node does not accept the package: %1</source>
            <translation>Der Knoten nimmt das Paket nicht an: %1</translation>
        </message>
        <message>
            <source>it gives no reason</source>
            <translation>er nennt keinen Grund</translation>
        </message>
        <message>
            <source>Get the package again from its publisher</source>
            <translation>Holen Sie das Paket noch einmal vom Herausgeber</translation>
        </message>
        <message>
            <source>The node lists another file under this name</source>
            <translation>Der Knoten führt unter diesem Namen eine andere Datei auf</translation>
        </message>
        <message>
            <source>Remove it from the node and stage again</source>
            <translation>Entfernen Sie sie vom Knoten und stellen Sie das Paket erneut bereit</translation>
        </message>
        <message>
            <source>a time after the start</source>
            <translation>eine Zeit nach dem Beginn</translation>
        </message>
    </context>
    <context>
        <name>core/procedure</name>
        <message>
            <source>This version of Quorate has no check &quot;%1&quot;</source>
            <translation>Diese Version von Quorate hat keine Prüfung „%1“</translation>
        </message>
        <message>
            <source>%1 does not answer</source>
            <translation>%1 antwortet nicht</translation>
        </message>
        <message>
            <source>%1 is %2</source>
            <translation>%1 ist %2</translation>
        </message>
        <message>
            <source>No node is known</source>
            <translation>Kein Knoten ist bekannt</translation>
        </message>
        <message>
            <source>%1 of %1 nodes ready</source>
            <translation>%1 von %1 Knoten bereit</translation>
        </message>
        <message>
            <source>No voter is known</source>
            <translation>Kein Stimmberechtigter ist bekannt</translation>
        </message>
        <message>
            <source>The cluster has one node; it stops while the node is out</source>
            <translation>Der Cluster hat einen Knoten; er steht still, solange dieser fehlt</translation>
        </message>
        <message>
            <source>The availability rules hold while a node is out</source>
            <translation>Die Verfügbarkeitsregeln bleiben erfüllt, während ein Knoten außer Betrieb ist</translation>
        </message>
        <message>
            <source>No node can be spared for the rule &quot;%1&quot;</source>
            <translation>Für die Regel „%1“ ist kein Knoten entbehrlich</translation>
        </message>
        <message>
            <source>%1 of %2 voters remain while a node is out, %3 needed</source>
            <translation>%1 von %2 Stimmberechtigten bleiben, während ein Knoten fehlt, %3 nötig</translation>
        </message>
        <message>
            <source>%1 of %2 known voters remain while a node is out, %3 needed</source>
            <translation>%1 von %2 bekannten Stimmberechtigten bleiben, während ein Knoten fehlt, %3 nötig</translation>
        </message>
        <message>
            <source>Too few nodes answer to compare what they say</source>
            <translation>Zu wenige Knoten antworten, um zu vergleichen, was sie sagen</translation>
        </message>
        <message>
            <source>The nodes agree on members and leader</source>
            <translation>Die Knoten sind sich über Mitglieder und Leader einig</translation>
        </message>
        <message>
            <source>%1 is cordoned</source>
            <translation>%1 ist gesperrt</translation>
        </message>
        <message>
            <source>No node is at work on something else</source>
            <translation>Kein Knoten arbeitet an etwas anderem</translation>
        </message>
        <message>
            <source>%1 voters survive no more failures than %2</source>
            <translation>%1 Stimmberechtigte überstehen nicht mehr Ausfälle als %2</translation>
        </message>
        <message>
            <source>%1 voters</source>
            <translation>%1 Stimmberechtigte</translation>
        </message>
        <message>
            <source>No node has said its version</source>
            <translation>Kein Knoten hat seine Version genannt</translation>
        </message>
        <message>
            <source>All nodes run the same version</source>
            <translation>Alle Knoten haben dieselbe Version</translation>
        </message>
        <message>
            <source>The nodes still to do run the same version</source>
            <translation>Die noch ausstehenden Knoten haben dieselbe Version</translation>
        </message>
        <message>
            <source>The nodes run %1</source>
            <translation>Die Knoten haben %1</translation>
        </message>
        <message>
            <source>Backup and key are downloaded</source>
            <translation>Sicherung und Schlüssel sind heruntergeladen</translation>
        </message>
        <message>
            <source>The run takes and downloads it first</source>
            <translation>Der Lauf erstellt sie zuerst und lädt sie herunter</translation>
        </message>
        <message>
            <source>This run has not downloaded a backup and its key yet</source>
            <translation>Dieser Lauf hat noch keine Sicherung mit Schlüssel heruntergeladen</translation>
        </message>
        <message>
            <source>Quorate cannot see snapshots of the machines; confirm that you have taken them</source>
            <translation>Quorate kann Snapshots der Maschinen nicht sehen; bestätigen Sie, dass Sie sie erstellt haben</translation>
        </message>
        <message>
            <source>%1 has not answered yet</source>
            <translation>%1 hat noch nicht geantwortet</translation>
        </message>
        <message>
            <source>does not have the package</source>
            <translation>hat das Paket nicht</translation>
        </message>
        <message>
            <source>refuses the package: %1</source>
            <translation>lehnt das Paket ab: %1</translation>
        </message>
        <message>
            <source>has not verified the package</source>
            <translation>hat das Paket nicht geprüft</translation>
        </message>
        <message>
            <source>has a package with another SHA-256</source>
            <translation>hat ein Paket mit einem anderen SHA-256</translation>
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
            <source>Nothing installed waits for, or failed, its verification</source>
            <translation>Nichts Installiertes wartet auf seine Prüfung oder hat sie nicht bestanden</translation>
        </message>
        <message>
            <source>On %1 the verification of what was installed failed</source>
            <translation>Auf %1 ist die Prüfung des Installierten fehlgeschlagen</translation>
        </message>
        <message>
            <source>On %1 the verification is still running</source>
            <translation>Auf %1 läuft die Prüfung noch</translation>
        </message>
        <message>
            <source>%1 says &quot;%2&quot; of its verification</source>
            <translation>%1 sagt „%2“ zu seiner Prüfung</translation>
        </message>
        <message>
            <source>The version to go to is not known</source>
            <translation>Die Zielversion ist nicht bekannt</translation>
        </message>
        <message>
            <source>Every node can go to %1</source>
            <translation>Jeder Knoten kann auf %1 gehen</translation>
        </message>
        <message>
            <source>%1 does not say its version</source>
            <translation>%1 nennt seine Version nicht</translation>
        </message>
        <message>
            <source>%1 was upgraded, but runs %2 and not %3</source>
            <translation>%1 wurde aktualisiert, hat aber %2 und nicht %3</translation>
        </message>
        <message>
            <source>%1 runs %2, newer than %3</source>
            <translation>%1 hat %2, neuer als %3</translation>
        </message>
        <message>
            <source>%1 runs %2; no tested path leads to %3</source>
            <translation>%1 hat %2; kein getesteter Weg führt zu %3</translation>
        </message>
        <message>
            <source>No package is chosen</source>
            <translation>Kein Paket ist gewählt</translation>
        </message>
        <message>
            <source>Every node holds %1 and has verified it</source>
            <translation>Jeder Knoten hat %1 und hat es geprüft</translation>
        </message>
        <message>
            <source>No node needs %1: each runs %2 already</source>
            <translation>Kein Knoten braucht %1: Jeder hat schon %2</translation>
        </message>
        <message>
            <source>Every node has at least %1 free</source>
            <translation>Jeder Knoten hat mindestens %1 frei</translation>
        </message>
        <message>
            <source>%1 does not say how much space is free</source>
            <translation>%1 sagt nicht, wie viel Platz frei ist</translation>
        </message>
        <message>
            <source>%1 has %2 free, %3 needed</source>
            <translation>%1 hat %2 frei, %3 nötig</translation>
        </message>
        <message>
            <source>must be within the range of to</source>
            <translation>muss im Bereich von to liegen</translation>
        </message>
        <message>
            <source>must have 1 to %1 entries</source>
            <translation>muss 1 bis %1 Einträge haben</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is given twice</source>
            <translation>„%1“ ist doppelt angegeben</translation>
        </message>
        <message>
            <source>more than %1 entries</source>
            <translation>mehr als %1 Einträge</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is taken</source>
            <translation>„%1“ ist vergeben</translation>
        </message>
        <message>
            <source>the check &quot;%1&quot; has none</source>
            <translation>die Prüfung „%1“ hat keine</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not known; it may be %2</source>
            <translation>„%1“ ist nicht bekannt; möglich: %2</translation>
        </message>
        <message>
            <source>missing; it must be true or false</source>
            <translation>fehlt; es muss true oder false sein</translation>
        </message>
        <message>
            <source>&quot;%1&quot; must be a parameter of the type %2</source>
            <translation>„%1“ muss ein Parameter vom Typ %2 sein</translation>
        </message>
        <message>
            <source>must name a parameter, such as $running-version</source>
            <translation>muss einen Parameter nennen, etwa $running-version</translation>
        </message>
        <message>
            <source>must be 10 s to 60 min</source>
            <translation>muss 10 s bis 60 min sein</translation>
        </message>
        <message>
            <source>must name a parameter, such as $version, and needs-package must be false</source>
            <translation>muss einen Parameter nennen, etwa $version, und needs-package muss false sein</translation>
        </message>
        <message>
            <source>%1 has more than %2 procedures</source>
            <translation>%1 hat mehr als %2 Verfahren</translation>
        </message>
        <message>
            <source>Keep only those in use in this folder</source>
            <translation>Behalten Sie in diesem Ordner nur die verwendeten</translation>
        </message>
        <message>
            <source>Two procedures have the id &quot;%1&quot;</source>
            <translation>Zwei Verfahren haben die ID „%1“</translation>
        </message>
        <message>
            <source>Give the copy in %1 an id of its own</source>
            <translation>Geben Sie der Kopie in %1 eine eigene ID</translation>
        </message>
        <message>
            <source>is not a regular expression: %1</source>
            <translation>ist kein regulärer Ausdruck: %1</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not in values</source>
            <translation>„%1“ steht nicht in values</translation>
        </message>
        <message>
            <source>uses &quot;%1&quot; before a step has captured it</source>
            <translation>verwendet „%1“, bevor ein Schritt den Wert erfasst hat</translation>
        </message>
        <message>
            <source>&quot;{%1}&quot; is not in parameters</source>
            <translation>„{%1}“ steht nicht unter parameters</translation>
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
            <translation>installiert eine Version, daher braucht das Verfahren ein Paket oder target</translation>
        </message>
        <message>
            <source>needs takes-node-away: true</source>
            <translation>benötigt takes-node-away: true</translation>
        </message>
        <message>
            <source>needs a group, and a run step with capture</source>
            <translation>benötigt eine Gruppe und einen run-Schritt mit capture</translation>
        </message>
        <message>
            <source>only for run and manual</source>
            <translation>nur für run und manual</translation>
        </message>
        <message>
            <source>must end with a wait-all-ready that is always done</source>
            <translation>muss mit einem wait-all-ready enden, das immer ausgeführt wird</translation>
        </message>
        <message>
            <source>stops something during an outage, so it must open an obligation</source>
            <translation>hält während einer Ausfallzeit etwas an und muss daher eine Verpflichtung öffnen</translation>
        </message>
        <message>
            <source>cannot pass during an outage; put it before the block</source>
            <translation>kann während einer Ausfallzeit nicht bestehen; setzen Sie den Schritt vor den Block</translation>
        </message>
        <message>
            <source>waits for one node before the others are started; put it in a later block</source>
            <translation>wartet auf einen Knoten, bevor die anderen gestartet sind; setzen Sie den Schritt in einen späteren Block</translation>
        </message>
        <message>
            <source>must be the last step of the outage, outside of on-nodes</source>
            <translation>muss der letzte Schritt der Ausfallzeit sein, außerhalb von on-nodes</translation>
        </message>
        <message>
            <source>waits while the obligation &quot;%1&quot; is still open</source>
            <translation>wartet, während die Verpflichtung „%1“ noch offen ist</translation>
        </message>
        <message>
            <source>cannot be done while the product upgrades the other nodes</source>
            <translation>ist nicht möglich, während das Produkt die anderen Knoten aktualisiert</translation>
        </message>
        <message>
            <source>must install, because it takes the node away in a spread</source>
            <translation>muss installieren, weil der Schritt den Knoten in einem spread herausnimmt</translation>
        </message>
        <message>
            <source>must follow a step that installs and takes the node away</source>
            <translation>muss auf einen Schritt folgen, der installiert und den Knoten herausnimmt</translation>
        </message>
        <message>
            <source>takes a node away and does not wait for it: the last such step needs a wait-back after it that is always done</source>
            <translation>nimmt einen Knoten weg und wartet nicht auf ihn: Nach dem letzten solchen Schritt braucht es ein wait-back, das immer ausgeführt wird</translation>
        </message>
        <message>
            <source>opens the obligation &quot;%1&quot; for each node, so it has to close it too</source>
            <translation>öffnet für jeden Knoten die Verpflichtung „%1“, muss sie also auch schließen</translation>
        </message>
        <message>
            <source>switches something off on each node: &quot;%1&quot; has to follow it, and always be done</source>
            <translation>schaltet auf jedem Knoten etwas aus: „%1“ muss folgen und immer ausgeführt werden</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not in obligations</source>
            <translation>„%1“ steht nicht unter obligations</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is closed before it is opened</source>
            <translation>„%1“ wird geschlossen, bevor es geöffnet ist</translation>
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
            <source>&quot;%1&quot; has to be opened and closed in the same each, or both outside of any</source>
            <translation>„%1“ muss im selben each geöffnet und geschlossen werden, oder beides außerhalb</translation>
        </message>
        <message>
            <source>takes the node away, and no gate stands before it</source>
            <translation>nimmt den Knoten weg, und kein gate steht davor</translation>
        </message>
        <message>
            <source>cuts the users of %1 off, and users: cut-off is not true</source>
            <translation>schneidet die Benutzer von %1 ab, und users: cut-off ist nicht true</translation>
        </message>
        <message>
            <source>follows the wait-all-ready that must end this block</source>
            <translation>folgt auf das wait-all-ready, das diesen Block beenden muss</translation>
        </message>
        <message>
            <source>needs an each, on-nodes, outage or spread block</source>
            <translation>benötigt einen Block each, on-nodes, outage oder spread</translation>
        </message>
        <message>
            <source>ends this block, so it must always be done</source>
            <translation>beendet diesen Block und muss daher immer ausgeführt werden</translation>
        </message>
        <message>
            <source>no step opens the obligation &quot;%1&quot;</source>
            <translation>kein Schritt öffnet die Verpflichtung „%1“</translation>
        </message>
        <message>
            <source>no step closes the obligation &quot;%1&quot;</source>
            <translation>kein Schritt schließt die Verpflichtung „%1“</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not in parameters</source>
            <translation>„%1“ steht nicht unter parameters</translation>
        </message>
        <message>
            <source>the parameter &quot;%1&quot; is of another type</source>
            <translation>der Parameter „%1“ ist von einer anderen Art</translation>
        </message>
        <message>
            <source>needs a system that has a definition</source>
            <translation>braucht ein System mit einer Definition</translation>
        </message>
        <message>
            <source>needs a package, but needs-package is false</source>
            <translation>braucht ein Paket, aber needs-package ist false</translation>
        </message>
        <message>
            <source>takes a backup, so wants-backup must be true</source>
            <translation>erstellt eine Sicherung, daher muss wants-backup true sein</translation>
        </message>
        <message>
            <source>only for </source>
            <translation>nur für </translation>
        </message>
        <message>
            <source>start-service and stop-service</source>
            <translation>start-service und stop-service</translation>
        </message>
        <message>
            <source>must be run, with the name of an action of this system</source>
            <translation>muss run sein, mit dem Namen einer Aktion dieses Systems</translation>
        </message>
        <message>
            <source>is about one node: it may only stand in each or on-one</source>
            <translation>betrifft einen Knoten: darf nur in each oder on-one stehen</translation>
        </message>
        <message>
            <source>is judged on a node: only in each or on-one</source>
            <translation>wird an einem Knoten beurteilt: nur in each oder on-one</translation>
        </message>
        <message>
            <source>depends on a fact of a node, so it needs a block with nodes</source>
            <translation>hängt von einer Eigenschaft eines Knotens ab und benötigt daher einen Block mit Knoten</translation>
        </message>
        <message>
            <source>takes a voter away: it may only stand in each</source>
            <translation>nimmt einen Stimmberechtigten weg: darf nur in each stehen</translation>
        </message>
        <message>
            <source>must be shorter than limit</source>
            <translation>muss kürzer als limit sein</translation>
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
            <source>an outage may contain only steps and on-nodes blocks</source>
            <translation>ein outage darf nur Schritte und on-nodes-Blöcke enthalten</translation>
        </message>
        <message>
            <source>a repeat may not stand inside another</source>
            <translation>ein repeat darf nicht in einem anderen stehen</translation>
        </message>
        <message>
            <source>inside a block only repeat may stand</source>
            <translation>innerhalb eines Blocks darf nur repeat stehen</translation>
        </message>
        <message>
            <source>repeat may only stand in each</source>
            <translation>repeat darf nur in each stehen</translation>
        </message>
        <message>
            <source>needs users: cut-off: true, and a system that has a definition</source>
            <translation>benötigt users: cut-off: true und ein System mit einer Definition</translation>
        </message>
        <message>
            <source>a block has one of once, each, on-one or repeat, and nothing beside it</source>
            <translation>ein Block hat eines von once, each, on-one oder repeat und sonst nichts daneben</translation>
        </message>
        <message>
            <source>must be a block: </source>
            <translation>muss ein Block sein: </translation>
        </message>
        <message>
            <source>must have at least one block</source>
            <translation>muss mindestens einen Block haben</translation>
        </message>
        <message>
            <source>On {node}, signed in as the administrator over SSH, run the upgrade script on the staged package {package} and wait until it ends.</source>
            <translation>Führen Sie auf {node}, als Administrator über SSH angemeldet, das Upgrade-Skript mit dem bereitgestellten Paket {package} aus und warten Sie, bis es endet.</translation>
        </message>
        <message>
            <source>one ready node</source>
            <translation>einem bereiten Knoten</translation>
        </message>
        <message>
            <source>%1 does not report the fact &quot;%2&quot;</source>
            <translation>%1 meldet die Eigenschaft „%2“ nicht</translation>
        </message>
        <message>
            <source>Make sure that the node can be polled, then plan again</source>
            <translation>Stellen Sie sicher, dass der Knoten abgefragt werden kann, und planen Sie erneut</translation>
        </message>
        <message>
            <source>%1 is not ready, so it is not known whether it has the role &quot;%2&quot;</source>
            <translation>%1 ist nicht bereit; daher ist unbekannt, ob er die Rolle „%2“ hat</translation>
        </message>
        <message>
            <source>Bring the node back, then plan again</source>
            <translation>Nehmen Sie den Knoten wieder in Betrieb, und planen Sie erneut</translation>
        </message>
        <message>
            <source>The parameter &quot;%1&quot; must name a node of this cluster</source>
            <translation>Der Parameter „%1“ muss einen Knoten dieses Clusters nennen</translation>
        </message>
        <message>
            <source>Choose one of %1</source>
            <translation>Wählen Sie einen von diesen: %1</translation>
        </message>
        <message>
            <source>%1 needs a node that reports &quot;%2&quot;, and there is none</source>
            <translation>%1 benötigt einen Knoten, der „%2“ meldet, und es gibt keinen</translation>
        </message>
        <message>
            <source>Connect every node of the cluster, or choose another procedure</source>
            <translation>Verbinden Sie alle Knoten des Clusters, oder wählen Sie ein anderes Verfahren</translation>
        </message>
        <message>
            <source>it needs at least %1 nodes, and the cluster has %2</source>
            <translation>es benötigt mindestens %1 Knoten, und der Cluster hat %2</translation>
        </message>
        <message>
            <source>the cluster has %1 nodes, and the maximum is %2</source>
            <translation>der Cluster hat %1 Knoten, und das Maximum ist %2</translation>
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
            <source>%1 needs exactly one node that reports itself as the leader</source>
            <translation>%1 benötigt genau einen Knoten, der sich als Leader meldet</translation>
        </message>
        <message>
            <source>Check the state of the cluster, or choose another procedure</source>
            <translation>Prüfen Sie den Zustand des Clusters, oder wählen Sie ein anderes Verfahren</translation>
        </message>
        <message>
            <source>%1 does not fit this cluster: %2</source>
            <translation>%1 passt nicht zu diesem Cluster: %2</translation>
        </message>
        <message>
            <source>Choose another procedure</source>
            <translation>Wählen Sie ein anderes Verfahren</translation>
        </message>
        <message>
            <source>must be a text of at most %1 characters</source>
            <translation>muss ein Text mit höchstens %1 Zeichen sein</translation>
        </message>
        <message>
            <source>must be true or false</source>
            <translation>muss true oder false sein</translation>
        </message>
        <message>
            <source>must be a time of whole seconds such as &quot;5 min&quot;, at most 24 h</source>
            <translation>muss eine Zeit in ganzen Sekunden sein, etwa „5 min“, höchstens 24 h</translation>
        </message>
        <message>
            <source>%1 has no parameter &quot;%2&quot;</source>
            <translation>%1 hat keinen Parameter „%2“</translation>
        </message>
        <message>
            <source>Leave it out: there are none</source>
            <translation>Lassen Sie ihn weg: Es gibt keine</translation>
        </message>
        <message>
            <source>It has </source>
            <translation>Es hat </translation>
        </message>
        <message>
            <source>The parameter &quot;%1&quot; (%2) %3</source>
            <translation>Der Parameter „%1“ (%2) %3</translation>
        </message>
        <message>
            <source>, one minor at a time</source>
            <translation>, eine Nebenversion nach der anderen</translation>
        </message>
        <message>
            <source>Make a new plan with the procedure &quot;%1&quot;, and review it</source>
            <translation>Erstellen Sie mit dem Verfahren „%1“ einen neuen Plan und prüfen Sie ihn</translation>
        </message>
        <message>
            <source>Line %1 of the plan is %2; in a plan made now it is %3</source>
            <translation>Zeile %1 des Plans ist %2; in einem jetzt erstellten Plan ist sie %3</translation>
        </message>
        <message>
            <source>The procedure &quot;%1&quot; of this plan is not here, or cannot be read</source>
            <translation>Das Verfahren „%1“ dieses Plans ist nicht hier oder nicht lesbar</translation>
        </message>
        <message>
            <source>Put its file back, or make a new plan with another procedure</source>
            <translation>Legen Sie seine Datei zurück oder erstellen Sie einen neuen Plan mit einem anderen Verfahren</translation>
        </message>
        <message>
            <source>The procedure &quot;%1&quot; is not the one that this plan was made with: it was changed</source>
            <translation>Das Verfahren „%1“ ist nicht das, mit dem dieser Plan erstellt wurde: Es wurde geändert</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not a rule</source>
            <translation>„%1“ ist keine Regel</translation>
        </message>
        <message>
            <source>must be the name of an environment</source>
            <translation>muss der Name einer Umgebung sein</translation>
        </message>
        <message>
            <source>names have 1 to %1 characters</source>
            <translation>Namen haben 1 bis %1 Zeichen</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not a node of source</source>
            <translation>„%1“ ist kein Knoten unter source</translation>
        </message>
        <message>
            <source>must be short names with texts</source>
            <translation>müssen kurze Namen mit Texten sein</translation>
        </message>
        <message>
            <source>must be whole seconds, at most 24 h</source>
            <translation>muss in ganzen Sekunden angegeben sein, höchstens 24 h</translation>
        </message>
        <message>
            <source>must be the traits of an action</source>
            <translation>muss die Merkmale einer Aktion nennen</translation>
        </message>
        <message>
            <source>does not go with the other fields of this step</source>
            <translation>passt nicht zu den anderen Feldern dieses Schritts</translation>
        </message>
        <message>
            <source>does not go with this step</source>
            <translation>passt nicht zu diesem Schritt</translation>
        </message>
        <message>
            <source>Make the plan again instead of changing its text</source>
            <translation>Erstellen Sie den Plan neu, statt seinen Text zu ändern</translation>
        </message>
        <message>
            <source>%1:%2:%3: hash: the plan was changed after it was made</source>
            <translation>%1:%2:%3: hash: Der Plan wurde geändert, nachdem er erstellt war</translation>
        </message>
        <message>
            <source>Make the plan again; changes belong into the procedure</source>
            <translation>Erstellen Sie den Plan neu; Änderungen gehören in das Verfahren</translation>
        </message>
        <message>
            <source>the cluster</source>
            <translation>dem Cluster</translation>
        </message>
        <message>
            <source>Quorate plan: </source>
            <translation>Quorate-Plan: </translation>
        </message>
        <message>
            <source>%1, to %2</source>
            <translation>%1, auf %2</translation>
        </message>
        <message>
            <source>The cluster has no node that is known</source>
            <translation>Der Cluster hat keinen bekannten Knoten</translation>
        </message>
        <message>
            <source>The version is not known of: %1</source>
            <translation>Von diesen ist die Version nicht bekannt: %1</translation>
        </message>
        <message>
            <source>Bring these nodes back, or remove obsolete members first; then plan again</source>
            <translation>Bringen Sie zuerst diese Knoten zurück oder entfernen Sie überflüssige Mitglieder; planen Sie dann neu</translation>
        </message>
        <message>
            <source>Check the name</source>
            <translation>Prüfen Sie den Namen</translation>
        </message>
        <message>
            <source>%1 does not vote, and %2 takes voters only</source>
            <translation>%1 stimmt nicht mit ab, und %2 nimmt nur Stimmberechtigte</translation>
        </message>
        <message>
            <source>Drain and resume such a node by itself</source>
            <translation>Räumen Sie einen solchen Knoten einzeln und geben Sie ihn wieder frei</translation>
        </message>
        <message>
            <source>The nodes do not report their version, so the parameter &quot;%1&quot; must give it</source>
            <translation>Die Knoten melden ihre Version nicht; daher muss der Parameter „%1“ sie angeben</translation>
        </message>
        <message>
            <source>Copy it from the product's console</source>
            <translation>Übernehmen Sie sie aus der Konsole des Produkts</translation>
        </message>
        <message>
            <source>The path to %1 is not a listed one. Check the release notes. %2.</source>
            <translation>Der Pfad zu %1 ist nicht aufgeführt. Lesen Sie die Versionshinweise. %2.</translation>
        </message>
        <message>
            <source>The nodes do not report their version. Only you can verify that the upgrade has taken effect.</source>
            <translation>Die Knoten melden ihre Version nicht. Nur Sie können prüfen, ob das Upgrade wirksam ist.</translation>
        </message>
        <message>
            <source>The parameter &quot;%1&quot; must be the exact version to install</source>
            <translation>Der Parameter „%1“ muss die genaue zu installierende Version sein</translation>
        </message>
        <message>
            <source>Write it as the vendor or the package manager does, for example 22.7R2.3 or 3.5.16-4</source>
            <translation>Schreiben Sie sie so wie der Hersteller oder die Paketverwaltung, zum Beispiel 22.7R2.3 oder 3.5.16-4</translation>
        </message>
        <message>
            <source>The parameter &quot;%1&quot; must be 10 s to 60 min</source>
            <translation>Der Parameter „%1“ muss zwischen 10 s und 60 min liegen</translation>
        </message>
        <message>
            <source>The plan would have more than %1 steps</source>
            <translation>Der Plan hätte mehr als %1 Schritte</translation>
        </message>
        <message>
            <source>Repeat less often, or plan a part of the cluster</source>
            <translation>Wiederholen Sie seltener oder planen Sie einen Teil des Clusters</translation>
        </message>
        <message>
            <source>Nothing proves who votes: the run drains a node, and stops before it is taken out. Connect with %1 first.</source>
            <translation>Nichts beweist, wer abstimmt: Der Lauf räumt einen Knoten und hält an, bevor er herausgenommen wird. Verbinden Sie zuerst mit %1.</translation>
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
            <source>No node answers, so nothing can be planned</source>
            <translation>Kein Knoten antwortet, deshalb lässt sich nichts planen</translation>
        </message>
        <message>
            <source>Check that the nodes are up, then try again</source>
            <translation>Prüfen Sie, ob die Knoten laufen, und versuchen Sie es dann erneut</translation>
        </message>
        <message>
            <source>Only a practice cluster may run faster than time, and these nodes do not call themselves one</source>
            <translation>Nur ein Übungscluster darf schneller als die Zeit laufen, und diese Knoten bezeichnen sich nicht als solcher</translation>
        </message>
        <message>
            <source>Take &quot;practice&quot; out of the cluster file and connect again</source>
            <translation>Nehmen Sie „practice“ aus der Clusterdatei und verbinden Sie erneut</translation>
        </message>
        <message>
            <source>The reserve must not be negative and the age limit of answers not 0</source>
            <translation>Die Reserve darf nicht negativ und die Altersgrenze der Antworten nicht 0 sein</translation>
        </message>
        <message>
            <source>%1 takes a backup first, and no folder is named for it</source>
            <translation>%1 erstellt zuerst eine Sicherung, und kein Ordner ist dafür genannt</translation>
        </message>
        <message>
            <source>Name a folder of this workstation for the backup and its key</source>
            <translation>Nennen Sie einen Ordner dieses Arbeitsplatzes für die Sicherung und ihren Schlüssel</translation>
        </message>
        <message>
            <source>%1 is for all nodes: leaving some out would mix versions</source>
            <translation>%1 ist für alle Knoten: Einige auszulassen würde Versionen mischen</translation>
        </message>
        <message>
            <source>Plan without choosing nodes</source>
            <translation>Planen Sie, ohne Knoten auszuwählen</translation>
        </message>
        <message>
            <source>The maintenance window ends at %1, which is in the past or not after its start</source>
            <translation>Das Wartungsfenster endet %1; das liegt in der Vergangenheit oder nicht nach seinem Beginn</translation>
        </message>
        <message>
            <source>Plan again with a later end</source>
            <translation>Planen Sie erneut mit einem späteren Ende</translation>
        </message>
        <message>
            <source>%1 needs &quot;%2&quot;, which this platform cannot do by machine</source>
            <translation>%1 braucht „%2“, was diese Plattform nicht maschinell tun kann</translation>
        </message>
        <message>
            <source>Choose another procedure, or adapt a copy of this one</source>
            <translation>Wählen Sie ein anderes Verfahren oder passen Sie eine Kopie von diesem an</translation>
        </message>
        <message>
            <source>The package %1 is for %2; this cluster is %3</source>
            <translation>Das Paket %1 ist für %2; dieser Cluster ist %3</translation>
        </message>
        <message>
            <source>Choose a package for %1</source>
            <translation>Wählen Sie ein Paket für %1</translation>
        </message>
        <message>
            <source>%1 is for %2; this cluster is %3</source>
            <translation>%1 ist für %2; dieser Cluster ist %3</translation>
        </message>
        <message>
            <source>Choose a procedure for %1</source>
            <translation>Wählen Sie ein Verfahren für %1</translation>
        </message>
        <message>
            <source>%1 is for clusters reached by %2; this one is reached by %3</source>
            <translation>%1 ist für Cluster, die über %2 erreicht werden; dieser wird über %3 erreicht</translation>
        </message>
        <message>
            <source>nothing known</source>
            <translation>nichts bekannt</translation>
        </message>
        <message>
            <source>The definition of %1 has changed since this cluster was opened</source>
            <translation>Die Definition von %1 wurde geändert, seit dieser Cluster geöffnet wurde</translation>
        </message>
        <message>
            <source>Connect the cluster again, and accept the new definition</source>
            <translation>Verbinden Sie den Cluster neu, und akzeptieren Sie die neue Definition</translation>
        </message>
        <message>
            <source>Use the provider's tools to maintain it</source>
            <translation>Warten Sie sie mit den Werkzeugen des Anbieters</translation>
        </message>
        <message>
            <source>%1 installs a package, and none is chosen</source>
            <translation>%1 installiert ein Paket, und keines ist gewählt</translation>
        </message>
        <message>
            <source>Choose the package file</source>
            <translation>Wählen Sie die Paketdatei</translation>
        </message>
        <message>
            <source>Choose a version that these paths lead to</source>
            <translation>Wählen Sie eine Version, zu der diese Pfade führen</translation>
        </message>
        <message>
            <source>Upgrade to a version in between first</source>
            <translation>Aktualisieren Sie zuerst auf eine Version dazwischen</translation>
        </message>
        <message>
            <source>Upgrade in %1 steps: %2</source>
            <translation>Führen Sie das Upgrade in %1 Schritten durch: %2</translation>
        </message>
        <message>
            <source>Every node runs %1 already</source>
            <translation>Jeder Knoten hat schon %1</translation>
        </message>
        <message>
            <source>%1 is newer than what runs on %2</source>
            <translation>%1 ist neuer als die Version auf %2</translation>
        </message>
        <message>
            <source>%1 is older than what runs on %2</source>
            <translation>%1 ist älter als das, was auf %2 läuft</translation>
        </message>
        <message>
            <source>Choose an older package, or a procedure that upgrades</source>
            <translation>Wählen Sie ein älteres Paket oder ein Verfahren für ein Upgrade</translation>
        </message>
        <message>
            <source>Choose a newer package; going back is never done by an upgrade</source>
            <translation>Wählen Sie ein neueres Paket; zurück geht ein Upgrade nie</translation>
        </message>
        <message>
            <source>%1 cannot be reached from %2. Supported paths: %3</source>
            <translation>%1 ist von %2 aus nicht erreichbar. Unterstützte Pfade: %3</translation>
        </message>
        <message>
            <source>%1 cannot be reached from %2. Tested paths: %3. The package accepts: %4</source>
            <translation>%1 ist von %2 aus nicht erreichbar. Getestete Wege: %3. Das Paket akzeptiert: %4</translation>
        </message>
        <message>
            <source>%1 was tested with %2, which leaves out %3</source>
            <translation>%1 wurde mit %2 getestet, was %3 auslässt</translation>
        </message>
        <message>
            <source>Adapt a copy of the procedure once you have tried it there</source>
            <translation>Passen Sie eine Kopie des Verfahrens an, sobald Sie es dort ausprobiert haben</translation>
        </message>
        <message>
            <source>The text of &quot;%1&quot; would be %2</source>
            <translation>Der Text von „%1“ wäre %2</translation>
        </message>
        <message>
            <source>too long</source>
            <translation>zu lang</translation>
        </message>
        <message>
            <source>Say in a sentence or two what is to be done</source>
            <translation>Sagen Sie in ein oder zwei Sätzen, was zu tun ist</translation>
        </message>
        <message>
            <source>The link of &quot;%1&quot; would be %2, which is not a valid web address</source>
            <translation>Der Link von „%1“ wäre %2, und das ist keine gültige Webadresse</translation>
        </message>
        <message>
            <source>Check the parameters and the cluster's settings</source>
            <translation>Prüfen Sie die Parameter und die Einstellungen des Clusters</translation>
        </message>
        <message>
            <source>Verify: %1</source>
            <translation>Prüfen: %1</translation>
        </message>
        <message>
            <source>stable for %1 ms</source>
            <translation>stabil für %1 ms</translation>
        </message>
        <message>
            <source>stable for %1</source>
            <translation>stabil für %1</translation>
        </message>
        <message>
            <source>every node ready, %1</source>
            <translation>jeder Knoten bereit, %1</translation>
        </message>
        <message>
            <source>a fresh yes of the gate for %1</source>
            <translation>ein frisches Ja der Schranke für %1</translation>
        </message>
        <message>
            <source>every check without an error</source>
            <translation>jede Prüfung ohne Fehler</translation>
        </message>
        <message>
            <source>a person's answer</source>
            <translation>die Antwort einer Person</translation>
        </message>
        <message>
            <source>&quot;%1&quot; opens the obligation &quot;%2&quot;, and no later step closes it</source>
            <translation>„%1“ öffnet die Verpflichtung „%2“, und kein späterer Schritt schließt sie</translation>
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
            <source>An availability rule has no node to spare, so the run will stop before it takes such a node out.</source>
            <translation>Für eine Verfügbarkeitsregel ist kein Knoten entbehrlich. Der Lauf hält daher an, bevor er einen solchen Knoten außer Betrieb nimmt.</translation>
        </message>
        <message>
            <source>While a node is out, one more failure breaks an availability rule.</source>
            <translation>Während ein Knoten außer Betrieb ist, verletzt ein weiterer Ausfall eine Verfügbarkeitsregel.</translation>
        </message>
        <message>
            <source>The cluster has one node: nothing works while it is out.</source>
            <translation>Der Cluster hat einen Knoten: Nichts funktioniert, solange er fehlt.</translation>
        </message>
        <message>
            <source>%1 voters need %2 ready and a reserve of %3: the gate will let no node leave.</source>
            <translation>Bei %1 Stimmberechtigten müssen %2 bereit sein, dazu eine Reserve von %3: Die Schranke wird keinen Knoten herausnehmen lassen.</translation>
        </message>
        <message>
            <source>While a node is out, one more failure stops the cluster (%1 voters, %2 needed).</source>
            <translation>Solange ein Knoten fehlt, bringt ein weiterer Ausfall den Cluster zum Stillstand (%1 Stimmberechtigte, %2 nötig).</translation>
        </message>
        <message>
            <source>%1 of %2 steps are done by hand: someone has to be there for the whole run.</source>
            <translation>%1 von %2 Schritten geschehen von Hand: Während des ganzen Laufs muss jemand da sein.</translation>
        </message>
        <message>
            <source>Pods that nothing starts again elsewhere are deleted.</source>
            <translation>Pods, die nichts an anderer Stelle neu startet, werden gelöscht.</translation>
        </message>
        <message>
            <source>Data that pods keep on their node (emptyDir) is lost.</source>
            <translation>Daten, die Pods auf ihrem Knoten halten (emptyDir), gehen verloren.</translation>
        </message>
        <message>
            <source>This plan has an outage: nodes are stopped without a quorum check, and all of them may be down at once.</source>
            <translation>Dieser Plan enthält eine Ausfallzeit: Knoten werden ohne Quorumprüfung angehalten, und alle können gleichzeitig außer Betrieb sein.</translation>
        </message>
        <message>
            <source>This plan installs an older version, %1.</source>
            <translation>Dieser Plan installiert eine ältere Version, %1.</translation>
        </message>
        <message>
            <source>For a part of the run, a lost connection cannot be reopened. Make sure that you have a second way into each node, and do not close Quorate or let this computer sleep.</source>
            <translation>Während eines Teils des Laufs kann eine verlorene Verbindung nicht wiederhergestellt werden. Stellen Sie sicher, dass Sie einen zweiten Zugang zu jedem Knoten haben. Schließen Sie Quorate nicht, und verhindern Sie den Ruhezustand dieses Computers.</translation>
        </message>
        <message>
            <source>The run is expected to take %1, but the maintenance window lasts %2. It will pause before work that would not finish in time.</source>
            <translation>Der Lauf dauert voraussichtlich %1, das Wartungsfenster aber nur %2. Er pausiert vor Arbeiten, die nicht rechtzeitig fertig würden.</translation>
        </message>
        <message>
            <source>This system cannot hold a maintenance lease. Make sure that nobody else changes the cluster.</source>
            <translation>Dieses System kann keine Wartungssperre halten. Stellen Sie sicher, dass niemand sonst den Cluster ändert.</translation>
        </message>
        <message>
            <source>%1 voters survive no more failures than %2: plan an odd number.</source>
            <translation>%1 Stimmberechtigte überstehen nicht mehr Ausfälle als %2: Planen Sie eine ungerade Zahl.</translation>
        </message>
        <message>
            <source>No leader is known: it may be taken out before the others.</source>
            <translation>Kein Leader ist bekannt: Er wird vielleicht vor den anderen herausgenommen.</translation>
        </message>
        <message>
            <source>The nodes run different versions now; bring them to one as soon as possible.</source>
            <translation>Die Knoten haben jetzt verschiedene Versionen; bringen Sie sie so bald wie möglich auf eine.</translation>
        </message>
        <message>
            <source>Left alone, since they run %1 already: %2.</source>
            <translation>Ausgelassen, weil sie schon %1 haben: %2.</translation>
        </message>
        <message>
            <source>what !!binary stands for is not base64</source>
            <translation>wofür !!binary steht, ist kein base64</translation>
        </message>
        <message>
            <source>an alias (*name) is not allowed; write the value out</source>
            <translation>ein Alias (*name) ist nicht erlaubt; schreiben Sie den Wert aus</translation>
        </message>
        <message>
            <source>an alias (*name) must not stand inside its own anchor</source>
            <translation>ein Alias (*name) darf nicht innerhalb seines eigenen Ankers stehen</translation>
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
            <source>a tag (!name) is not allowed</source>
            <translation>ein Tag (!name) ist nicht erlaubt</translation>
        </message>
        <message>
            <source>the tag &quot;%1&quot; is not allowed here; remove it</source>
            <translation>der Tag „%1“ ist hier nicht erlaubt; entfernen Sie ihn</translation>
        </message>
        <message>
            <source>an anchor (&amp;name) is not allowed</source>
            <translation>ein Anker (&amp;name) ist nicht erlaubt</translation>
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
            <source>a field's name must be a text</source>
            <translation>der Name eines Feldes muss ein Text sein</translation>
        </message>
        <message>
            <source>the file must be a list of fields (name: value)</source>
            <translation>die Datei muss eine Liste von Feldern sein (name: wert)</translation>
        </message>
        <message>
            <source>the file has more than one document</source>
            <translation>die Datei hat mehr als ein Dokument</translation>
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
            <source>not readable: %1</source>
            <translation>nicht lesbar: %1</translation>
        </message>
        <message>
            <source>&quot;%1&quot; stands before &lt;&lt; and comes with it too; put &lt;&lt; first</source>
            <translation>„%1“ steht vor &lt;&lt; und kommt auch damit; setzen Sie &lt;&lt; an den Anfang</translation>
        </message>
        <message>
            <source>unknown field; it may be </source>
            <translation>unbekanntes Feld; möglich: </translation>
        </message>
        <message>
            <source>missing; it must be </source>
            <translation>fehlt; es muss sein: </translation>
        </message>
        <message>
            <source>longer than %1 characters</source>
            <translation>länger als %1 Zeichen</translation>
        </message>
        <message>
            <source>must not be empty</source>
            <translation>darf nicht leer sein</translation>
        </message>
        <message>
            <source>small letters, digits and dashes, starting with a letter</source>
            <translation>Kleinbuchstaben, Ziffern und Bindestriche, beginnend mit einem Buchstaben</translation>
        </message>
        <message>
            <source>%1 must be %2 (at most 64)</source>
            <translation>%1 muss sein: %2 (höchstens 64)</translation>
        </message>
        <message>
            <source>%1 must be true or false</source>
            <translation>%1 muss true oder false sein</translation>
        </message>
        <message>
            <source>missing; it must be a whole number from %1 to %2</source>
            <translation>fehlt; es muss eine ganze Zahl von %1 bis %2 sein</translation>
        </message>
        <message>
            <source>a whole number from %1 to %2</source>
            <translation>eine ganze Zahl von %1 bis %2</translation>
        </message>
        <message>
            <source>%1 must be %2</source>
            <translation>%1 muss sein: %2</translation>
        </message>
        <message>
            <source>a number from %1 to %2</source>
            <translation>eine Zahl von %1 bis %2</translation>
        </message>
        <message>
            <source>missing; it must be a time such as &quot;15 min&quot;</source>
            <translation>fehlt; es muss eine Zeit wie „15 min“ sein</translation>
        </message>
        <message>
            <source>a time: a whole number and h, min, s or ms, such as &quot;15 min&quot;, at most 168 h</source>
            <translation>eine Zeit: eine ganze Zahl und h, min, s oder ms, etwa „15 min“, höchstens 168 h</translation>
        </message>
        <message>
            <source>missing; it may be </source>
            <translation>fehlt; möglich: </translation>
        </message>
        <message>
            <source>%1 is not known; it may be %2</source>
            <translation>%1 ist nicht bekannt; möglich: %2</translation>
        </message>
        <message>
            <source>%1 must be a version such as 14.2.0</source>
            <translation>%1 muss eine Version wie 14.2.0 sein</translation>
        </message>
        <message>
            <source>%1 must be a range of versions such as &quot;&gt;=14.0.0 &lt;14.2.0&quot;</source>
            <translation>%1 muss ein Versionsbereich wie „&gt;=14.0.0 &lt;14.2.0“ sein</translation>
        </message>
        <message>
            <source>%1 must be a time such as 2026-11-21T10:04:05.123Z</source>
            <translation>%1 muss eine Zeit wie 2026-11-21T10:04:05.123Z sein</translation>
        </message>
        <message>
            <source>must be %1 hexadecimal digits</source>
            <translation>muss %1 Hexadezimalziffern haben</translation>
        </message>
    </context>
    <context>
        <name>core/product</name>
        <message>
            <source>Automated Sign-On for Mainframe</source>
            <translation>Automated Sign-On for Mainframe</translation>
        </message>
        <message>
            <source>Automated Sign-On for Host Access</source>
            <translation>Automated Sign-On for Host Access</translation>
        </message>
        <message>
            <source>Advanced Authentication</source>
            <translation>Advanced Authentication</translation>
        </message>
        <message>
            <source>Terminal ID Manager</source>
            <translation>Terminal ID Manager</translation>
        </message>
        <message>
            <source>%1 is damaged: %2</source>
            <translation>%1 ist beschädigt: %2</translation>
        </message>
        <message>
            <source>Download it once more</source>
            <translation>Laden Sie es noch einmal herunter</translation>
        </message>
        <message>
            <source>%1 is not named like an activation file (activation.PRODUCT-VERSION.jaw)</source>
            <translation>%1 ist nicht wie eine Aktivierungsdatei benannt (activation.PRODUCT-VERSION.jaw)</translation>
        </message>
        <message>
            <source>Give it back the name that it was downloaded with</source>
            <translation>Geben Sie ihr den Namen zurück, mit dem sie heruntergeladen wurde</translation>
        </message>
        <message>
            <source>its checksum is missing or wrong</source>
            <translation>ihre Prüfsumme fehlt oder ist falsch</translation>
        </message>
        <message>
            <source>it holds %1 %2</source>
            <translation>sie enthält %1 %2</translation>
        </message>
        <message>
            <source>it is empty</source>
            <translation>sie ist leer</translation>
        </message>
        <message>
            <source>%1 is larger than any activation file</source>
            <translation>%1 ist größer als jede Aktivierungsdatei</translation>
        </message>
        <message>
            <source>Choose the .jaw file, not the product's package</source>
            <translation>Wählen Sie die .jaw-Datei, nicht das Paket des Produkts</translation>
        </message>
        <message>
            <source>No node lists a backup</source>
            <translation>Kein Knoten führt eine Sicherung auf</translation>
        </message>
        <message>
            <source>There is no complete backup on this computer; if the nodes are lost, so are theirs</source>
            <translation>Keine vollständige Sicherung liegt auf diesem Rechner; gehen die Knoten verloren, sind auch ihre verloren</translation>
        </message>
        <message>
            <source>The newest complete backup here is from %1, %2 old</source>
            <translation>Die neueste vollständige Sicherung hier ist von %1, %2 alt</translation>
        </message>
        <message>
            <source>It is for a system other than %1</source>
            <translation>Sie ist für ein anderes System als %1</translation>
        </message>
        <message>
            <source>It expired on %1</source>
            <translation>Sie ist am %1 abgelaufen</translation>
        </message>
        <message>
            <source>It is chosen twice</source>
            <translation>Sie ist doppelt gewählt</translation>
        </message>
        <message>
            <source>It is older than %1, which %2 has: beside a newer one it could cut users off</source>
            <translation>Sie ist älter als %1, das %2 hat: neben einer neueren könnte sie Benutzer abschneiden</translation>
        </message>
        <message>
            <source>Every node has it already</source>
            <translation>Jeder Knoten hat sie schon</translation>
        </message>
        <message>
            <source>Newer than %1; remove that one afterwards, left in place it can cut users off</source>
            <translation>Neuer als %1; entfernen Sie jene danach, bleibt sie liegen, kann sie Benutzer abschneiden</translation>
        </message>
        <message>
            <source>; only its name can be read here, so its expiry date is unknown</source>
            <translation>; nur ihr Name ist hier lesbar, deshalb ist nicht bekannt, bis wann sie gilt</translation>
        </message>
        <message>
            <source>%1 has no base product, and these are add-ons: choose the activation file of a base product too</source>
            <translation>%1 hat kein Basisprodukt, und dies sind Erweiterungen: Wählen Sie auch die Aktivierungsdatei eines Basisprodukts</translation>
        </message>
        <message>
            <source>What %1 has is not known (%2). All nodes need the same products, so wait until it answers</source>
            <translation>Was %1 hat, ist nicht bekannt (%2). Alle Knoten brauchen dieselben Produkte, warten Sie also, bis er antwortet</translation>
        </message>
        <message>
            <source>None of these files is to be sent</source>
            <translation>Keine dieser Dateien ist zu senden</translation>
        </message>
        <message>
            <source>%1 does not have it</source>
            <translation>%1 hat es nicht</translation>
        </message>
        <message>
            <source>It is starting and will answer in a few minutes</source>
            <translation>Es startet und antwortet in einigen Minuten</translation>
        </message>
        <message>
            <source>The activation file of %1 is obsolete; left in place it can cut users off</source>
            <translation>Die Aktivierungsdatei von %1 ist veraltet; bleibt sie liegen, kann sie Benutzer abschneiden</translation>
        </message>
        <message>
            <source>trusted certificate</source>
            <translation>vertrautes Zertifikat</translation>
        </message>
        <message>
            <source>not verified</source>
            <translation>nicht geprüft</translation>
        </message>
        <message>
            <source>Copy %1 from %2 to %3</source>
            <translation>%1 von %2 nach %3 kopieren</translation>
        </message>
        <message>
            <source>%1 has no %2</source>
            <translation>%1 hat kein %2</translation>
        </message>
        <message>
            <source>%1 has %2 %3, and not %4</source>
            <translation>%1 hat %2 %3 und nicht %4</translation>
        </message>
        <message>
            <source>%1 still has %2, which is obsolete</source>
            <translation>%1 hat noch %2, was veraltet ist</translation>
        </message>
        <message>
            <source>Remove %1 from %2</source>
            <translation>%1 von %2 entfernen</translation>
        </message>
        <message>
            <source>%1 does not trust %2, and others do</source>
            <translation>%1 vertraut %2 nicht, andere schon</translation>
        </message>
        <message>
            <source>Let %1 trust %2</source>
            <translation>%1 %2 vertrauen lassen</translation>
        </message>
        <message>
            <source>%1 runs %2, most others do not</source>
            <translation>%1 hat %2, die meisten anderen nicht</translation>
        </message>
        <message>
            <source>%1 lacks the package %2</source>
            <translation>%1 fehlt das Paket %2</translation>
        </message>
        <message>
            <source>%1 has the package %2, most others do not</source>
            <translation>%1 hat das Paket %2, die meisten anderen nicht</translation>
        </message>
        <message>
            <source>Make a plan that brings all nodes to one version (on the Upgrade tab)</source>
            <translation>Erstellen Sie auf der Registerkarte „Upgrade“ einen Plan, der alle Knoten auf dieselbe Version bringt</translation>
        </message>
        <message>
            <source>Stage %1 on every node</source>
            <translation>%1 auf jedem Knoten bereitstellen</translation>
        </message>
        <message>
            <source>%1 needs a whole number, not &quot;%2&quot;</source>
            <translation>%1 braucht eine ganze Zahl, nicht „%2“</translation>
        </message>
        <message>
            <source>%1 needs true or false, not &quot;%2&quot;</source>
            <translation>%1 braucht true oder false, nicht „%2“</translation>
        </message>
        <message>
            <source>%1 needs an address such as https://host.example.com, not &quot;%2&quot;</source>
            <translation>%1 braucht eine Adresse wie https://host.example.com, nicht „%2“</translation>
        </message>
        <message>
            <source>%1 does not know %2 yet</source>
            <translation>%1 kennt %2 noch nicht</translation>
        </message>
        <message>
            <source>The link from %1 to %2 was never tested</source>
            <translation>Der Weg von %1 nach %2 wurde nie getestet</translation>
        </message>
        <message>
            <source>From %1 to %2: %3</source>
            <translation>Von %1 nach %2: %3</translation>
        </message>
        <message>
            <source>Add %1 on %2</source>
            <translation>%1 auf %2 hinzufügen</translation>
        </message>
        <message>
            <source>Test the link from %1 to %2</source>
            <translation>Weg von %1 nach %2 testen</translation>
        </message>
        <message>
            <source>Copy the package data of %1 to %2</source>
            <translation>Paketdaten von %1 nach %2 kopieren</translation>
        </message>
        <message>
            <source>Make %1 %2 (%3)</source>
            <translation>%1 zu %2 machen (%3)</translation>
        </message>
        <message>
            <source>How %1 replicates is not known: %2</source>
            <translation>Wie %1 repliziert, ist nicht bekannt: %2</translation>
        </message>
        <message>
            <source>No server is the primary: the replicas get no settings</source>
            <translation>Kein Server ist der Primärserver: Die Replikate bekommen keine Einstellungen</translation>
        </message>
        <message>
            <source>%1 servers are primaries: each overwrites the settings of its replicas</source>
            <translation>%1 Server sind Primärserver: Jeder überschreibt die Einstellungen seiner Replikate</translation>
        </message>
        <message>
            <source>Some replicate by HTTP and some by HTTPS</source>
            <translation>Einige replizieren über HTTP und einige über HTTPS</translation>
        </message>
        <message>
            <source>The lock time-out is not the same on all</source>
            <translation>Die Zeitgrenze der Sperre ist nicht auf allen gleich</translation>
        </message>
        <message>
            <source>The package data of %1 is not that of %2; it is not replicated and must be copied</source>
            <translation>Die Paketdaten von %1 sind nicht die von %2; sie werden nicht repliziert und müssen kopiert werden</translation>
        </message>
    </context>
    <context>
        <name>core/quorum</name>
        <message>
            <source>cannot be asked itself, only its cluster</source>
            <translation>kann nicht selbst gefragt werden, nur sein Cluster</translation>
        </message>
        <message>
            <source>cannot be asked themselves, only their cluster</source>
            <translation>können nicht selbst gefragt werden, nur ihr Cluster</translation>
        </message>
        <message>
            <source>answers, but has no contact with a majority</source>
            <translation>antwortet, hat aber keinen Kontakt zu einer Mehrheit</translation>
        </message>
        <message>
            <source>answer, but have no contact with a majority</source>
            <translation>antworten, haben aber keinen Kontakt zu einer Mehrheit</translation>
        </message>
        <message>
            <source>calls itself ready, but its peers report it as down</source>
            <translation>nennt sich selbst bereit, aber die anderen melden ihn als ausgefallen</translation>
        </message>
        <message>
            <source>call themselves ready, but their peers report them as down</source>
            <translation>nennen sich selbst bereit, aber die anderen melden sie als ausgefallen</translation>
        </message>
        <message>
            <source>calls itself ready, but has no contact with a majority</source>
            <translation>nennt sich selbst bereit, hat aber keinen Kontakt zu einer Mehrheit</translation>
        </message>
        <message>
            <source>call themselves ready, but have no contact with a majority</source>
            <translation>nennen sich selbst bereit, haben aber keinen Kontakt zu einer Mehrheit</translation>
        </message>
        <message>
            <source>is at work</source>
            <translation>arbeitet gerade</translation>
        </message>
        <message>
            <source>are at work</source>
            <translation>arbeiten gerade</translation>
        </message>
        <message>
            <source>, as its peers report</source>
            <translation>, wie die anderen melden</translation>
        </message>
        <message>
            <source>is down</source>
            <translation>ist ausgefallen</translation>
        </message>
        <message>
            <source>are down</source>
            <translation>sind ausgefallen</translation>
        </message>
        <message>
            <source>, by the word of %1 alone</source>
            <translation>, allein laut %1</translation>
        </message>
        <message>
            <source>, as %1 report</source>
            <translation>, wie %1 melden</translation>
        </message>
        <message>
            <source>before they give it up</source>
            <translation>bevor sie ihn aufgeben</translation>
        </message>
        <message>
            <source>cannot be reached</source>
            <translation>nicht erreichbar</translation>
        </message>
        <message>
            <source>; its peers wait </source>
            <translation>; die anderen warten </translation>
        </message>
        <message>
            <source> (its peers wait %1)</source>
            <translation> (die anderen warten %1)</translation>
        </message>
        <message>
            <source> (their peers wait %1)</source>
            <translation> (die anderen warten %1)</translation>
        </message>
        <message>
            <source>; its peers wait until </source>
            <translation>; die anderen warten bis </translation>
        </message>
        <message>
            <source>is not in the cluster file</source>
            <translation>steht nicht in der Clusterdatei</translation>
        </message>
        <message>
            <source>are not in the cluster file</source>
            <translation>stehen nicht in der Clusterdatei</translation>
        </message>
        <message>
            <source>, so Quorate cannot ask it</source>
            <translation>, deshalb kann Quorate ihn nicht fragen</translation>
        </message>
        <message>
            <source> and has not answered yet</source>
            <translation> und hat noch nicht geantwortet</translation>
        </message>
        <message>
            <source>has not answered yet</source>
            <translation>hat noch nicht geantwortet</translation>
        </message>
        <message>
            <source>have not answered yet</source>
            <translation>haben noch nicht geantwortet</translation>
        </message>
        <message>
            <source>has not answered since </source>
            <translation>hat nicht geantwortet seit </translation>
        </message>
        <message>
            <source>have not answered since </source>
            <translation>haben nicht geantwortet seit </translation>
        </message>
        <message>
            <source>; its peers do not agree about it</source>
            <translation>; die anderen sind sich über ihn nicht einig</translation>
        </message>
        <message>
            <source>; its peers do not hear it either</source>
            <translation>; auch die anderen hören ihn nicht</translation>
        </message>
        <message>
            <source>; its peers still see it</source>
            <translation>; die anderen sehen ihn noch</translation>
        </message>
        <message>
            <source> (it may serve elsewhere)</source>
            <translation> (er ist vielleicht anderswo in Dienst)</translation>
        </message>
        <message>
            <source> (they may serve elsewhere)</source>
            <translation> (sie sind vielleicht anderswo in Dienst)</translation>
        </message>
        <message>
            <source>Nothing proves who votes</source>
            <translation>Nichts beweist, wer abstimmt</translation>
        </message>
        <message>
            <source>%1 voters need %2 ready: none may fail</source>
            <translation>Von %1 Stimmberechtigten müssen %2 bereit sein: Keiner darf ausfallen</translation>
        </message>
        <message>
            <source>No node names a leader at the moment</source>
            <translation>Kein Knoten nennt im Moment einen Leader</translation>
        </message>
        <message>
            <source> does not say which start of it this is</source>
            <translation> sagt nicht, welcher seiner Starts dies ist</translation>
        </message>
        <message>
            <source> has not restarted yet</source>
            <translation> hat noch nicht neu gestartet</translation>
        </message>
        <message>
            <source>version is %1, expected %2</source>
            <translation>Version ist %1, erwartet ist %2</translation>
        </message>
        <message>
            <source>the verification on %1 failed</source>
            <translation>die Prüfung auf %1 ist fehlgeschlagen</translation>
        </message>
        <message>
            <source>the verification on %1 is still running</source>
            <translation>die Prüfung auf %1 läuft noch</translation>
        </message>
        <message>
            <source>%1 does not run on %2</source>
            <translation>%1 läuft nicht auf %2</translation>
        </message>
        <message>
            <source> is still a learner, not a voter yet</source>
            <translation> ist noch Learner, noch nicht stimmberechtigt</translation>
        </message>
        <message>
            <source> is not a voter yet</source>
            <translation> ist noch nicht stimmberechtigt</translation>
        </message>
        <message>
            <source>no peer of %1 answers</source>
            <translation>kein anderer Knoten als %1 antwortet</translation>
        </message>
        <message>
            <source>its peers do not see it as ready yet (%1 of %2)</source>
            <translation>die anderen sehen ihn noch nicht als bereit (%1 von %2)</translation>
        </message>
        <message>
            <source> does not say how far it has caught up</source>
            <translation> sagt nicht, wie weit er aufgeholt hat</translation>
        </message>
        <message>
            <source>%1 is %2 entries behind %3</source>
            <translation>%1 liegt %2 Einträge hinter %3</translation>
        </message>
        <message>
            <source>the leader</source>
            <translation>dem Leader</translation>
        </message>
        <message>
            <source>the others</source>
            <translation>den anderen</translation>
        </message>
        <message>
            <source> is not a node of this cluster</source>
            <translation> ist kein Knoten dieses Clusters</translation>
        </message>
        <message>
            <source>%1 is a member of the cluster, but is not in the cluster file</source>
            <translation>%1 ist Mitglied des Clusters, steht aber nicht in der Clusterdatei</translation>
        </message>
        <message>
            <source>%1 names other voters or learners than most nodes do</source>
            <translation>%1 nennt andere Stimmberechtigte oder Learner als die meisten Knoten</translation>
        </message>
        <message>
            <source>%1 counts itself as a member, but the other nodes do not</source>
            <translation>%1 zählt sich selbst als Mitglied, die anderen Knoten tun das nicht</translation>
        </message>
        <message>
            <source>%1 is in the cluster file, but is not a member of the cluster</source>
            <translation>%1 steht in der Clusterdatei, ist aber kein Mitglied des Clusters</translation>
        </message>
        <message>
            <source>%1 calls itself a learner, but the nodes count it as a voter</source>
            <translation>%1 nennt sich Learner, aber die Knoten zählen ihn als stimmberechtigt</translation>
        </message>
        <message>
            <source>%1 names no leader, others name %2</source>
            <translation>%1 nennt keinen Leader, andere nennen %2</translation>
        </message>
        <message>
            <source>%1 names %2 as leader of term %3; %4 leads since term %5</source>
            <translation>%1 nennt %2 als Leader der Amtszeit %3; %4 führt seit Amtszeit %5</translation>
        </message>
        <message>
            <source>Two leaders in term %1: %2 names %3, others name %4</source>
            <translation>Zwei Leader in Amtszeit %1: %2 nennt %3, andere nennen %4</translation>
        </message>
        <message>
            <source>%1 %2 as down, but other peers still see it</source>
            <translation>%1 %2 als ausgefallen, aber andere sehen ihn noch</translation>
        </message>
        <message>
            <source>%1 %2 as down, but %2 answers and calls itself ready</source>
            <translation>%1 %2 als ausgefallen, aber %2 antwortet und nennt sich bereit</translation>
        </message>
        <message>
            <source>%1 calls itself ready, but has no contact with a majority, while others that it does not see are ready: the cluster may be partitioned</source>
            <translation>%1 nennt sich bereit, hat aber keinen Kontakt zu einer Mehrheit, während andere, die er nicht sieht, bereit sind: Der Cluster ist vielleicht geteilt</translation>
        </message>
        <message>
            <source>%1 is a learner: it follows, but does not vote yet</source>
            <translation>%1 ist Learner: Er folgt, stimmt aber noch nicht ab</translation>
        </message>
        <message>
            <source>%1 claim the leading role at the same time</source>
            <translation>%1 beanspruchen gleichzeitig die führende Rolle</translation>
        </message>
        <message>
            <source>Mixed versions: </source>
            <translation>Gemischte Versionen: </translation>
        </message>
        <message>
            <source>%1 voters survive no more failures than %2 would</source>
            <translation>%1 Stimmberechtigte überstehen nicht mehr Ausfälle als %2</translation>
        </message>
        <message>
            <source>its last answer is of </source>
            <translation>seine letzte Antwort ist von </translation>
        </message>
        <message>
            <source>it has not answered yet</source>
            <translation>er hat noch nicht geantwortet</translation>
        </message>
        <message>
            <source>%1 gives no fresh answer (%2)</source>
            <translation>%1 gibt keine frische Antwort (%2)</translation>
        </message>
        <message>
            <source>all answers are at most %1 old</source>
            <translation>alle Antworten sind höchstens %1 alt</translation>
        </message>
        <message>
            <source> is not a member of this cluster</source>
            <translation> ist kein Mitglied dieses Clusters</translation>
        </message>
        <message>
            <source>no node gives a fresh answer</source>
            <translation>kein Knoten gibt eine frische Antwort</translation>
        </message>
        <message>
            <source>no node says who the members are</source>
            <translation>kein Knoten sagt, wer die Mitglieder sind</translation>
        </message>
        <message>
            <source>%1 is a node of this cluster</source>
            <translation>%1 ist ein Knoten dieses Clusters</translation>
        </message>
        <message>
            <source> is a voter</source>
            <translation> ist stimmberechtigt</translation>
        </message>
        <message>
            <source> is a member that does not vote</source>
            <translation> ist ein Mitglied, das nicht abstimmt</translation>
        </message>
        <message>
            <source> is cordoned</source>
            <translation> ist gesperrt</translation>
        </message>
        <message>
            <source> is out</source>
            <translation> fehlt</translation>
        </message>
        <message>
            <source>nobody else is out</source>
            <translation>sonst fehlt niemand</translation>
        </message>
        <message>
            <source>%1 isn't a ready voter now, so none is lost</source>
            <translation>%1 ist jetzt kein bereiter Stimmberechtigter, also geht keiner verloren</translation>
        </message>
        <message>
            <source>%1 doesn't vote, so no voter is lost</source>
            <translation>%1 stimmt nicht ab, also geht kein Stimmberechtigter verloren</translation>
        </message>
        <message>
            <source>%1 is the only node; that the service stops was accepted</source>
            <translation>%1 ist der einzige Knoten; dass der Dienst stillsteht, wurde hingenommen</translation>
        </message>
        <message>
            <source>%1 is needed</source>
            <translation>%1 ist nötig</translation>
        </message>
        <message>
            <source>%1 are needed</source>
            <translation>%1 sind nötig</translation>
        </message>
        <message>
            <source>, %1 of them in reserve</source>
            <translation>, davon %1 als Reserve</translation>
        </message>
        <message>
            <source>no voter would remain</source>
            <translation>kein Stimmberechtigter bliebe übrig</translation>
        </message>
        <message>
            <source>only %1 voter would remain</source>
            <translation>nur %1 Stimmberechtigter bliebe übrig</translation>
        </message>
        <message>
            <source>only %1 voters would remain</source>
            <translation>nur %1 Stimmberechtigte blieben übrig</translation>
        </message>
        <message>
            <source>%1 for certain, %2</source>
            <translation>%1 mit Sicherheit, %2</translation>
        </message>
        <message>
            <source>nothing proves that nobody else votes, and then the %1 ready voters may be just enough</source>
            <translation>nichts beweist, dass sonst niemand abstimmt, und dann reichen die %1 bereiten Stimmberechtigten vielleicht gerade aus</translation>
        </message>
        <message>
            <source>%1 voter remains, %2</source>
            <translation>%1 Stimmberechtigter bleibt übrig, %2</translation>
        </message>
        <message>
            <source>%1 voters remain, %2</source>
            <translation>%1 Stimmberechtigte bleiben übrig, %2</translation>
        </message>
        <message>
            <source>%1 leads; %2 %3</source>
            <translation>%1 führt; %2 %3</translation>
        </message>
        <message>
            <source>goes first</source>
            <translation>geht zuerst</translation>
        </message>
        <message>
            <source>go first</source>
            <translation>gehen zuerst</translation>
        </message>
        <message>
            <source>no node names the leader, which has to go last</source>
            <translation>kein Knoten nennt den Leader, der zuletzt gehen muss</translation>
        </message>
        <message>
            <source>%1 does not lead</source>
            <translation>%1 führt nicht</translation>
        </message>
        <message>
            <source>%1 is the only node</source>
            <translation>%1 ist der einzige Knoten</translation>
        </message>
        <message>
            <source>%1 leads; another node is elected when it leaves</source>
            <translation>%1 führt; geht er, wird ein anderer Knoten gewählt</translation>
        </message>
        <message>
            <source>the nodes agree</source>
            <translation>die Knoten sind sich einig</translation>
        </message>
        <message>
            <source>%1 of %2 ready, needs %3. </source>
            <translation>%1 von %2 bereit, %3 nötig. </translation>
        </message>
        <message>
            <source>%1 of %2 known voters ready. </source>
            <translation>%1 von %2 bekannten Stimmberechtigten bereit. </translation>
        </message>
        <message>
            <source>%1 is not one of the ready voters: the count stays.</source>
            <translation>%1 ist keiner der bereiten Stimmberechtigten: Die Zahl bleibt.</translation>
        </message>
        <message>
            <source> (until somebody starts it again)</source>
            <translation> (bis ihn jemand wieder startet)</translation>
        </message>
        <message>
            <source> (about %1)</source>
            <translation> (etwa %1)</translation>
        </message>
        <message>
            <source>While %1 %2%3 it goes on voting.</source>
            <translation>Solange %1 %2%3, stimmt er weiter mit ab.</translation>
        </message>
        <message>
            <source>If %1 %2 now%3, the cluster %4 its majority and %5.</source>
            <translation>Wenn %1 jetzt %2%3, %4 der Cluster seine Mehrheit und %5.</translation>
        </message>
        <message>
            <source>may lose</source>
            <translation>verliert vielleicht</translation>
        </message>
        <message>
            <source>While %1 %2%3 </source>
            <translation>Solange %1 %2%3: </translation>
        </message>
        <message>
            <source>there is no service.</source>
            <translation>es gibt keinen Dienst.</translation>
        </message>
        <message>
            <source>one more failure stops the cluster.</source>
            <translation>ein weiterer Ausfall bringt den Cluster zum Stillstand.</translation>
        </message>
        <message>
            <source>%1 more %2 may fail without stopping the cluster.</source>
            <translation>%1 weitere %2 dürfen ausfallen, ohne dass der Cluster stillsteht.</translation>
        </message>
        <message>
            <source>Wait until every node answers again.</source>
            <translation>Warten Sie, bis jeder Knoten wieder antwortet.</translation>
        </message>
        <message>
            <source>Wait until the nodes answer again.</source>
            <translation>Warten Sie, bis die Knoten wieder antworten.</translation>
        </message>
        <message>
            <source>Check the node's name and the members of the cluster.</source>
            <translation>Prüfen Sie den Namen des Knotens und die Mitglieder des Clusters.</translation>
        </message>
        <message>
            <source>Wait until every other node is ready, or bring it back first.</source>
            <translation>Warten Sie, bis jeder andere Knoten bereit ist, oder bringen Sie ihn zuerst zurück.</translation>
        </message>
        <message>
            <source>It is the only node: the service would stop. Use a plan, or do it on the node itself.</source>
            <translation>Es ist der einzige Knoten: Der Dienst würde stillstehen. Verwenden Sie einen Plan, oder tun Sie es auf dem Knoten selbst.</translation>
        </message>
        <message>
            <source>Connect with %1 to prove who votes.</source>
            <translation>Verbinden Sie mit %1, um zu beweisen, wer abstimmt.</translation>
        </message>
        <message>
            <source>Bring another voter back first.</source>
            <translation>Bringen Sie zuerst einen anderen Stimmberechtigten zurück.</translation>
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
            <source>Do the other nodes of the plan first.</source>
            <translation>Nehmen Sie zuerst die anderen Knoten des Plans.</translation>
        </message>
        <message>
            <source>Wait until the nodes agree, or settle it on the nodes.</source>
            <translation>Warten Sie, bis die Knoten sich einig sind, oder klären Sie es auf den Knoten.</translation>
        </message>
        <message>
            <source>restart %1</source>
            <translation>%1 neu zu starten</translation>
        </message>
        <message>
            <source>drain %1</source>
            <translation>%1 zu räumen</translation>
        </message>
        <message>
            <source>shut %1 down</source>
            <translation>%1 herunterzufahren</translation>
        </message>
        <message>
            <source>update %1</source>
            <translation>%1 zu aktualisieren</translation>
        </message>
        <message>
            <source>take %1 out</source>
            <translation>%1 herauszunehmen</translation>
        </message>
        <message>
            <source>Can't %1: %2. %3</source>
            <translation>Es ist nicht möglich, %1: %2. %3</translation>
        </message>
        <message>
            <source>Can't tell whether it is safe to %1: %2. %3</source>
            <translation>Ob es sicher ist, %1, lässt sich nicht sagen: %2. %3</translation>
        </message>
        <message>
            <source>The cluster has stopped.</source>
            <translation>Der Cluster steht still.</translation>
        </message>
        <message>
            <source>One failure stops the cluster.</source>
            <translation>Ein Ausfall bringt den Cluster zum Stillstand.</translation>
        </message>
        <message>
            <source>One node may fail without stopping the cluster.</source>
            <translation>Ein Knoten darf ausfallen, ohne dass der Cluster stillsteht.</translation>
        </message>
        <message>
            <source>%1 nodes may fail without stopping the cluster.</source>
            <translation>%1 Knoten dürfen ausfallen, ohne dass der Cluster stillsteht.</translation>
        </message>
        <message>
            <source>%1 of %2 voters ready, %3 needed. %4</source>
            <translation>%1 von %2 Stimmberechtigten bereit, %3 nötig. %4</translation>
        </message>
        <message>
            <source>It is a member</source>
            <translation>Er ist Mitglied</translation>
        </message>
        <message>
            <source>%1 is a voter</source>
            <translation>%1 ist stimmberechtigt</translation>
        </message>
        <message>
            <source>%1 is not a voter of this cluster</source>
            <translation>%1 ist in diesem Cluster nicht stimmberechtigt</translation>
        </message>
        <message>
            <source>The majority stays</source>
            <translation>Die Mehrheit bleibt</translation>
        </message>
        <message>
            <source>%1 of %2 would be ready, %3 needed</source>
            <translation>%1 von %2 wären bereit, %3 nötig</translation>
        </message>
        <message>
            <source>Without %1 only %2 of %3 voters would be ready, and %4 are needed</source>
            <translation>Ohne %1 wären nur %2 von %3 Stimmberechtigten bereit, und %4 sind nötig</translation>
        </message>
        <message>
            <source>What only %1 holds is lost, and it must be reset before it can be used again</source>
            <translation>Was nur %1 hat, geht verloren, und er muss zurückgesetzt werden, bevor er wieder verwendet werden kann</translation>
        </message>
        <message>
            <source>%1 must not come back as it is: reset it before it is switched on again</source>
            <translation>%1 darf nicht wiederkommen, wie er ist: Setzen Sie ihn zurück, bevor er wieder eingeschaltet wird</translation>
        </message>
        <message>
            <source>All members are healthy</source>
            <translation>Alle Mitglieder sind gesund</translation>
        </message>
        <message>
            <source>Every member that stays is ready</source>
            <translation>Jedes bleibende Mitglied ist bereit</translation>
        </message>
        <message>
            <source>Not ready: %1</source>
            <translation>Nicht bereit: %1</translation>
        </message>
        <message>
            <source>The newcomer answers</source>
            <translation>Der neue Knoten antwortet</translation>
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
            <source>%1 is a learner: it gets the cluster's data, and votes once it has all of it</source>
            <translation>%1 ist Learner: Er bekommt die Daten des Clusters und stimmt mit ab, sobald er alle hat</translation>
        </message>
        <message>
            <source>Same products</source>
            <translation>Gleiche Produkte</translation>
        </message>
        <message>
            <source>%1 has the same products and version</source>
            <translation>%1 hat dieselben Produkte und dieselbe Version</translation>
        </message>
        <message>
            <source>%1 has other products or another version; install the same ones there first</source>
            <translation>%1 hat andere Produkte oder eine andere Version; installieren Sie dort zuerst dieselben</translation>
        </message>
        <message>
            <source>Nobody here can tell what %1 has; it must be the same</source>
            <translation>Niemand hier kann sagen, was %1 hat; es muss dasselbe sein</translation>
        </message>
        <message>
            <source>%1 loses its own data and gets the cluster's</source>
            <translation>%1 verliert seine eigenen Daten und bekommt die des Clusters</translation>
        </message>
        <message>
            <source>It votes after 5 to 15 minutes; until then it counts for nothing</source>
            <translation>Er stimmt nach 5 bis 15 Minuten mit ab; bis dahin zählt er nicht</translation>
        </message>
        <message>
            <source>Who votes</source>
            <translation>Wer abstimmt</translation>
        </message>
        <message>
            <source>Nothing proves who votes: %1 is needed</source>
            <translation>Nichts beweist, wer abstimmt: %1 ist nötig</translation>
        </message>
        <message>
            <source>after %1 was removed</source>
            <translation>nachdem %1 entfernt wurde</translation>
        </message>
        <message>
            <source>after %1 has joined</source>
            <translation>nachdem %1 beigetreten ist</translation>
        </message>
        <message>
            <source>Odd number</source>
            <translation>Ungerade Zahl</translation>
        </message>
        <message>
            <source>%1 voters at the end</source>
            <translation>%1 Stimmberechtigte am Ende</translation>
        </message>
        <message>
            <source>%1 voters at the end are no safer than %2: add or remove another one afterwards</source>
            <translation>%1 Stimmberechtigte am Ende sind nicht sicherer als %2: Fügen Sie danach einen weiteren hinzu oder entfernen Sie einen</translation>
        </message>
        <message>
            <source>More than %1 voters only cost time</source>
            <translation>Mehr als %1 Stimmberechtigte kosten nur Zeit</translation>
        </message>
        <message>
            <source>One more failure breaks an availability rule.</source>
            <translation>Ein weiterer Ausfall verletzt eine Verfügbarkeitsregel.</translation>
        </message>
        <message>
            <source>One more node may fail.</source>
            <translation>Ein weiterer Knoten darf ausfallen.</translation>
        </message>
        <message>
            <source>Another %1 nodes may fail.</source>
            <translation>Weitere %1 Knoten dürfen ausfallen.</translation>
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
            <source>%1 hosts are connected, but the number of voters is %2</source>
            <translation>%1 Hosts sind verbunden, aber die Zahl der Stimmberechtigten ist %2</translation>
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
            <source>An availability rule is broken.</source>
            <translation>Eine Verfügbarkeitsregel ist verletzt.</translation>
        </message>
        <message>
            <source>It is not known whether the availability rules hold.</source>
            <translation>Es ist nicht bekannt, ob die Verfügbarkeitsregeln erfüllt sind.</translation>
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
            <source>There is no service while %1 is out.</source>
            <translation>Der Dienst steht still, während %1 außer Betrieb ist.</translation>
        </message>
        <message>
            <source>While %1 is out, the availability rules tolerate another failure.</source>
            <translation>Während %1 außer Betrieb ist, vertragen die Verfügbarkeitsregeln einen weiteren Ausfall.</translation>
        </message>
        <message>
            <source>While %1 is out, one more failure breaks an availability rule.</source>
            <translation>Während %1 außer Betrieb ist, verletzt ein weiterer Ausfall eine Verfügbarkeitsregel.</translation>
        </message>
        <message>
            <source>, so nothing can be said about the cluster.</source>
            <translation>, deshalb lässt sich über den Cluster nichts sagen.</translation>
        </message>
        <message>
            <source>The last answers are old</source>
            <translation>Die letzten Antworten sind alt</translation>
        </message>
        <message>
            <source>: they are from %1. It is not known how the cluster is now.</source>
            <translation>: Sie sind von %1. Es ist nicht bekannt, wie es dem Cluster jetzt geht.</translation>
        </message>
        <message>
            <source>No node has answered</source>
            <translation>Kein Knoten hat geantwortet</translation>
        </message>
        <message>
            <source>. It is not known how the cluster is.</source>
            <translation>. Es ist nicht bekannt, wie es dem Cluster geht.</translation>
        </message>
        <message>
            <source> since %1. This says nothing about the cluster itself.</source>
            <translation> (seit %1). Das sagt nichts über den Cluster selbst.</translation>
        </message>
        <message>
            <source>%1 of 1 node ready</source>
            <translation>%1 von 1 Knoten bereit</translation>
        </message>
        <message>
            <source>. It is the only node: while it is out there is no service.</source>
            <translation>. Es ist der einzige Knoten: Solange er fehlt, gibt es keinen Dienst.</translation>
        </message>
        <message>
            <source>. It is the only node: there is no service.</source>
            <translation>. Es ist der einzige Knoten: Es gibt keinen Dienst.</translation>
        </message>
        <message>
            <source>. It is the only node: it serves for now, but is not ready.</source>
            <translation>. Es ist der einzige Knoten: Er arbeitet vorerst, ist aber nicht bereit.</translation>
        </message>
        <message>
            <source>. It is the only node: it is not known whether there is service.</source>
            <translation>. Es ist der einzige Knoten: Ob es einen Dienst gibt, ist nicht bekannt.</translation>
        </message>
        <message>
            <source>One%1 failure %2 the cluster.</source>
            <translation>Ein%1 Ausfall: %2 der Cluster.</translation>
        </message>
        <message>
            <source>may stop</source>
            <translation>steht vielleicht still</translation>
        </message>
        <message>
            <source>%1%2 %3 may fail without stopping the cluster.</source>
            <translation>%1%2 %3 dürfen ausfallen, ohne dass der Cluster stillsteht.</translation>
        </message>
        <message>
            <source>; %1. The cluster serves, for %2 has contact with a majority; how many may fail is not known.</source>
            <translation>; %1. Der Cluster arbeitet, denn %2 hat Kontakt zu einer Mehrheit; wie viele ausfallen dürfen, ist nicht bekannt.</translation>
        </message>
        <message>
            <source>These hosts do not match one cluster</source>
            <translation>Diese Hosts entsprechen nicht genau einem Cluster</translation>
        </message>
        <message>
            <source>: %1. Connect again with each member listed once.</source>
            <translation>: %1. Verbinden Sie neu, und geben Sie jedes Mitglied einmal an.</translation>
        </message>
        <message>
            <source>The provider's control plane is ready</source>
            <translation>Die Control Plane des Anbieters ist bereit</translation>
        </message>
        <message>
            <source>The provider's control plane is not ready</source>
            <translation>Die Control Plane des Anbieters ist nicht bereit</translation>
        </message>
        <message>
            <source>. Its voters cannot be seen from here.</source>
            <translation>. Ihre Stimmberechtigten sind von hier aus nicht sichtbar.</translation>
        </message>
        <message>
            <source>%1 of %2 voters ready</source>
            <translation>%1 von %2 Stimmberechtigten bereit</translation>
        </message>
        <message>
            <source>%1 of %2 known voters ready</source>
            <translation>%1 von %2 bekannten Stimmberechtigten bereit</translation>
        </message>
        <message>
            <source>, %1 needed</source>
            <translation>, %1 nötig</translation>
        </message>
        <message>
            <source>. Nothing proves that nobody else votes, so none may fail. Connect with %1 to prove it.</source>
            <translation>. Nichts beweist, dass sonst niemand abstimmt, also darf keiner ausfallen. Verbinden Sie mit %1, um es zu beweisen.</translation>
        </message>
        <message>
            <source>%1: the cluster has lost its majority. %2. It serves again when %3 more %4 ready.</source>
            <translation>%1: Der Cluster hat seine Mehrheit verloren. %2. Damit er wieder arbeitet, fehlt noch: %3 %4.</translation>
        </message>
        <message>
            <source>voter is</source>
            <translation>bereiter Stimmberechtigter</translation>
        </message>
        <message>
            <source>voters are</source>
            <translation>bereite Stimmberechtigte</translation>
        </message>
        <message>
            <source>%1: it is not known whether the cluster has its majority. %2.</source>
            <translation>%1: Es ist nicht bekannt, ob der Cluster seine Mehrheit hat. %2.</translation>
        </message>
        <message>
            <source>is ready</source>
            <translation>ist bereit</translation>
        </message>
        <message>
            <source>are ready</source>
            <translation>sind bereit</translation>
        </message>
        <message>
            <source>is being drained</source>
            <translation>wird geräumt</translation>
        </message>
        <message>
            <source>are being drained</source>
            <translation>werden geräumt</translation>
        </message>
        <message>
            <source>are drained</source>
            <translation>sind geräumt</translation>
        </message>
        <message>
            <source>is updating</source>
            <translation>wird aktualisiert</translation>
        </message>
        <message>
            <source>are updating</source>
            <translation>werden aktualisiert</translation>
        </message>
        <message>
            <source>is restarting</source>
            <translation>startet neu</translation>
        </message>
        <message>
            <source>are restarting</source>
            <translation>starten neu</translation>
        </message>
        <message>
            <source>is starting</source>
            <translation>startet</translation>
        </message>
        <message>
            <source>are starting</source>
            <translation>starten</translation>
        </message>
        <message>
            <source>is joining</source>
            <translation>tritt bei</translation>
        </message>
        <message>
            <source>are joining</source>
            <translation>treten bei</translation>
        </message>
        <message>
            <source>is not ready</source>
            <translation>ist nicht bereit</translation>
        </message>
        <message>
            <source>are not ready</source>
            <translation>sind nicht bereit</translation>
        </message>
        <message>
            <source>is stopped</source>
            <translation>ist gestoppt</translation>
        </message>
        <message>
            <source>are stopped</source>
            <translation>sind gestoppt</translation>
        </message>
        <message>
            <source>reports the unknown state &quot;%1&quot;</source>
            <translation>meldet den unbekannten Zustand „%1“</translation>
        </message>
        <message>
            <source>report the unknown state &quot;%1&quot;</source>
            <translation>melden den unbekannten Zustand „%1“</translation>
        </message>
        <message>
            <source>is not connected because a login prompt was not answered</source>
            <translation>ist nicht verbunden, weil eine Anmeldeabfrage unbeantwortet blieb</translation>
        </message>
        <message>
            <source>are not connected because a login prompt was not answered</source>
            <translation>sind nicht verbunden, weil eine Anmeldeabfrage unbeantwortet blieb</translation>
        </message>
        <message>
            <source>No node is connected because a login prompt was not answered</source>
            <translation>Kein Knoten ist verbunden, weil eine Anmeldeabfrage unbeantwortet blieb</translation>
        </message>
        <message>
            <source>does not accept our credentials</source>
            <translation>nimmt unsere Zugangsdaten nicht an</translation>
        </message>
        <message>
            <source>do not accept our credentials</source>
            <translation>nehmen unsere Zugangsdaten nicht an</translation>
        </message>
        <message>
            <source>No node accepts our credentials</source>
            <translation>Kein Knoten nimmt unsere Zugangsdaten an</translation>
        </message>
        <message>
            <source>presents an untrusted host key</source>
            <translation>zeigt einen nicht vertrauenswürdigen Hostschlüssel</translation>
        </message>
        <message>
            <source>present untrusted host keys</source>
            <translation>zeigen nicht vertrauenswürdige Hostschlüssel</translation>
        </message>
        <message>
            <source>No node presents a trusted host key</source>
            <translation>Kein Knoten zeigt einen vertrauenswürdigen Hostschlüssel</translation>
        </message>
        <message>
            <source>gives an answer that its system definition cannot read</source>
            <translation>gibt eine Antwort, die die Systemdefinition nicht lesen kann</translation>
        </message>
        <message>
            <source>give answers that their system definition cannot read</source>
            <translation>geben Antworten, die die Systemdefinition nicht lesen kann</translation>
        </message>
        <message>
            <source>No node gives an answer that the system definition can read</source>
            <translation>Kein Knoten gibt eine Antwort, die die Systemdefinition lesen kann</translation>
        </message>
        <message>
            <source>shows a certificate that is not trusted</source>
            <translation>zeigt ein Zertifikat, dem nicht vertraut wird</translation>
        </message>
        <message>
            <source>show certificates that are not trusted</source>
            <translation>zeigen Zertifikate, denen nicht vertraut wird</translation>
        </message>
        <message>
            <source>No node shows a certificate that is trusted</source>
            <translation>Kein Knoten zeigt ein Zertifikat, dem vertraut wird</translation>
        </message>
        <message>
            <source>Quorate cannot reach any node</source>
            <translation>Quorate kann keinen Knoten erreichen</translation>
        </message>
    </context>
    <context>
        <name>core/report</name>
        <message>
            <source>no key was given</source>
            <translation>kein Schlüssel wurde angegeben</translation>
        </message>
        <message>
            <source>none, because </source>
            <translation>keine, weil </translation>
        </message>
        <message>
            <source>Line %1 of the journal cannot be read: </source>
            <translation>Zeile %1 des Journals ist nicht lesbar: </translation>
        </message>
        <message>
            <source>an object, or &quot;none, because …&quot;</source>
            <translation>ein Objekt oder „none, because …“</translation>
        </message>
        <message>
            <source>it is cut off</source>
            <translation>es ist abgeschnitten</translation>
        </message>
        <message>
            <source>it is not written as Quorate writes it</source>
            <translation>es ist nicht so geschrieben, wie Quorate es schreibt</translation>
        </message>
        <message>
            <source>The manifest cannot be read: </source>
            <translation>Das Manifest ist nicht lesbar: </translation>
        </message>
        <message>
            <source>Gone on with after an interruption</source>
            <translation>Nach einer Unterbrechung fortgesetzt</translation>
        </message>
        <message>
            <source>Record %1 of the journal does not follow from the plan and the records before it</source>
            <translation>Eintrag %1 des Journals folgt nicht aus dem Plan und den Einträgen davor</translation>
        </message>
        <message>
            <source>journal record %1</source>
            <translation>Journaleintrag %1</translation>
        </message>
        <message>
            <source>%1, signed by %2, %3</source>
            <translation>%1, signiert von %2, %3</translation>
        </message>
        <message>
            <source>Verified by</source>
            <translation>Verifiziert durch</translation>
        </message>
        <message>
            <source>System definition</source>
            <translation>Systemdefinition</translation>
        </message>
        <message>
            <source>Availability rule</source>
            <translation>Verfügbarkeitsregel</translation>
        </message>
        <message>
            <source>Commands and their output</source>
            <translation>Befehle und ihre Ausgabe</translation>
        </message>
        <message>
            <source>Started by</source>
            <translation>Gestartet von</translation>
        </message>
        <message>
            <source>not yet</source>
            <translation>noch nicht</translation>
        </message>
        <message>
            <source>This report</source>
            <translation>Dieser Bericht</translation>
        </message>
        <message>
            <source>Waits for a person</source>
            <translation>Wartet auf eine Person</translation>
        </message>
        <message>
            <source>Voters ready</source>
            <translation>Stimmberechtigte bereit</translation>
        </message>
        <message>
            <source>Nodes ready</source>
            <translation>Bereite Knoten</translation>
        </message>
        <message>
            <source>What had to be undone</source>
            <translation>Was zurückzunehmen war</translation>
        </message>
        <message>
            <source>Warnings that were accepted</source>
            <translation>Angenommene Warnungen</translation>
        </message>
        <message>
            <source>not seen</source>
            <translation>nicht gesehen</translation>
        </message>
        <message>
            <source>not part of this run</source>
            <translation>nicht Teil dieses Laufs</translation>
        </message>
        <message>
            <source>still open</source>
            <translation>noch offen</translation>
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
            <source>Remove the entry &quot;%1&quot; from the keychain; a new key is made with the next archive</source>
            <translation>Entfernen Sie den Eintrag „%1“ aus dem Schlüsselbund; mit dem nächsten Archiv entsteht ein neuer Schlüssel</translation>
        </message>
        <message>
            <source>Quorate evidence, %1</source>
            <translation>Quorate-Nachweis, %1</translation>
        </message>
        <message>
            <source>The archive could not be signed</source>
            <translation>Das Archiv ließ sich nicht signieren</translation>
        </message>
        <message>
            <source>A key for signing evidence could not be made</source>
            <translation>Ein Schlüssel zum Signieren von Nachweisen ließ sich nicht erzeugen</translation>
        </message>
        <message>
            <source>The key for signing evidence cannot be read</source>
            <translation>Der Schlüssel zum Signieren von Nachweisen ist nicht lesbar</translation>
        </message>
        <message>
            <source>The key for signing evidence does not fit its certificate</source>
            <translation>Der Schlüssel zum Signieren von Nachweisen passt nicht zu seinem Zertifikat</translation>
        </message>
        <message>
            <source>The signer's certificate is not one that Quorate makes</source>
            <translation>Das Zertifikat des Unterzeichners ist keines, das Quorate erstellt</translation>
        </message>
        <message>
            <source>Most in use at once</source>
            <translation>Höchste gleichzeitige Nutzung</translation>
        </message>
        <message>
            <source>Use by %1</source>
            <translation>Nutzung nach %1</translation>
        </message>
        <message>
            <source>Got in at</source>
            <translation>Kam hinein um</translation>
        </message>
        <message>
            <source>True denial</source>
            <translation>Echte Abweisung</translation>
        </message>
        <message>
            <source>With %1 licences: %2 denials on %3 days</source>
            <translation>Mit %1 Lizenzen: %2 Abweisungen an %3 Tagen</translation>
        </message>
        <message>
            <source>, from %1 on</source>
            <translation>, ab %1</translation>
        </message>
        <message>
            <source>Filtered by %1: %2</source>
            <translation>Gefiltert nach %1: %2</translation>
        </message>
        <message>
            <source>Before %1 there are only sums for each hour; %2 sessions and %3 denials were deleted</source>
            <translation>Vor dem %1 gibt es nur Summen für jede Stunde; %2 Sitzungen und %3 Abweisungen wurden gelöscht</translation>
        </message>
        <message>
            <source>Licences of different pools cannot be added up</source>
            <translation>Lizenzen verschiedener Pools können nicht addiert werden</translation>
        </message>
        <message>
            <source>Choose one pool first</source>
            <translation>Wählen Sie zuerst einen Pool</translation>
        </message>
        <message>
            <source>Use of licences</source>
            <translation>Nutzung der Lizenzen</translation>
        </message>
        <message>
            <source>Most in use at once in all pools together; each pool has its own limit</source>
            <translation>Höchste gleichzeitige Nutzung in allen Pools zusammen; jeder Pool hat seine eigene Grenze</translation>
        </message>
        <message>
            <source>Most in use at once, from the first to the last hour</source>
            <translation>Höchste gleichzeitige Nutzung, von der ersten bis zur letzten Stunde</translation>
        </message>
        <message>
            <source>No session is known for this selection</source>
            <translation>Für diese Auswahl ist keine Sitzung bekannt</translation>
        </message>
        <message>
            <source>%1 to %2, %3; %4 sessions</source>
            <translation>%1 bis %2, %3; %4 Sitzungen</translation>
        </message>
        <message>
            <source>Peak %1 of %2 licences, on %3</source>
            <translation>Spitze %1 von %2 Lizenzen, am %3</translation>
        </message>
        <message>
            <source>Peak %1, on %2</source>
            <translation>Spitze %1, am %2</translation>
        </message>
        <message>
            <source>%1 sessions have no end; they count as in use up to the end of the data</source>
            <translation>%1 Sitzungen haben kein Ende; sie zählen bis zum Ende der Daten als in Gebrauch</translation>
        </message>
        <message>
            <source>%1: peak %2 of %3 licences (exceeded)</source>
            <translation>%1: Spitze %2 von %3 Lizenzen (überschritten)</translation>
        </message>
        <message>
            <source>%1: peak %2 of %3 licences (full)</source>
            <translation>%1: Spitze %2 von %3 Lizenzen (voll)</translation>
        </message>
        <message>
            <source>%1: peak %2 of %3 licences (nearly full)</source>
            <translation>%1: Spitze %2 von %3 Lizenzen (fast voll)</translation>
        </message>
        <message>
            <source>%1: peak %2 of %3 licences</source>
            <translation>%1: Spitze %2 von %3 Lizenzen</translation>
        </message>
        <message>
            <source>Also short of licences: %1</source>
            <translation>Ebenfalls knapp: %1</translation>
        </message>
        <message>
            <source>The number of licences is unknown for %1</source>
            <translation>Die Anzahl der Lizenzen ist unbekannt für %1</translation>
        </message>
        <message>
            <source>None of the %1 pools was nearly full</source>
            <translation>Keiner der %1 Pools war fast voll</translation>
        </message>
        <message>
            <source>%1: all %2 licences were in use in the last full week of data</source>
            <translation>%1: In der letzten vollen Woche der Daten waren alle %2 Lizenzen belegt</translation>
        </message>
        <message>
            <source>%1: at current growth, %2 licences will fall short around %3 (between %4 and %5)</source>
            <translation>%1: Beim aktuellen Wachstum reichen %2 Lizenzen etwa ab %3 nicht mehr aus (zwischen %4 und %5)</translation>
        </message>
        <message>
            <source>The data covers %1 full weeks; a forecast needs eight</source>
            <translation>Es gibt Daten aus %1 ganzen Wochen; eine Vorhersage braucht acht</translation>
        </message>
        <message>
            <source>The weekly peaks show no steady growth to make a forecast from</source>
            <translation>Die wöchentlichen Spitzen zeigen kein stetiges Wachstum, aus dem sich eine Vorhersage ableiten ließe</translation>
        </message>
        <message>
            <source>At current growth, %1 licences will last longer than the period the data covers</source>
            <translation>Beim jetzigen Wachstum reichen %1 Lizenzen länger, als die Daten zurückreichen</translation>
        </message>
        <message>
            <source>There were enough licences</source>
            <translation>Die Lizenzen haben ausgereicht</translation>
        </message>
        <message>
            <source>This data cannot show whether there were enough licences</source>
            <translation>Diese Daten zeigen nicht, ob die Lizenzen ausgereicht haben</translation>
        </message>
        <message>
            <source>Warning: licences were scarce</source>
            <translation>Warnung: Die Lizenzen waren knapp</translation>
        </message>
        <message>
            <source>Critical: licences ran out</source>
            <translation>Kritisch: Die Lizenzen haben nicht ausgereicht</translation>
        </message>
        <message>
            <source>There is no usage data for this period</source>
            <translation>Für diesen Zeitraum gibt es keine Nutzungsdaten</translation>
        </message>
        <message>
            <source>Usage may be higher than shown. Lines that could not be imported: %1 (from %2)</source>
            <translation>Die Nutzung kann höher sein als angezeigt. Zeilen, die nicht importiert werden konnten: %1 (aus %2)</translation>
        </message>
        <message>
            <source>Recent usage could not be read from %1</source>
            <translation>Die jüngste Nutzung konnte nicht von %1 gelesen werden</translation>
        </message>
        <message>
            <source>There is no usage data for %1 days of this period</source>
            <translation>Für %1 Tage dieses Zeitraums gibt es keine Nutzungsdaten</translation>
        </message>
        <message>
            <source>The data on %1 does not cover this whole period</source>
            <translation>Die Daten zu %1 decken nicht den ganzen Zeitraum ab</translation>
        </message>
        <message>
            <source>Reservations filled the pool or users had to queue for %1</source>
            <translation>Reservierungen haben den Pool gefüllt oder Benutzer mussten warten bei %1</translation>
        </message>
        <message>
            <source>Usage of %1 may be higher than shown, because licences were already in use when the log starts. Import the earlier log too</source>
            <translation>Die Nutzung von %1 kann höher sein als angezeigt, weil zu Beginn des Protokolls bereits Lizenzen belegt waren. Importieren Sie auch das vorherige Protokoll</translation>
        </message>
        <message>
            <source>No licence was in use in this selection</source>
            <translation>In dieser Auswahl war keine Lizenz belegt</translation>
        </message>
        <message>
            <source>True denials: %1</source>
            <translation>Echte Ablehnungen: %1</translation>
        </message>
        <message>
            <source>Only what the filter lets through is counted</source>
            <translation>Gezählt wird nur, was zum Filter passt</translation>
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
            <translation>Dateien, die das Manifest nicht kennt: %1</translation>
        </message>
        <message>
            <source>All files are there, and no other</source>
            <translation>Alle Dateien sind da und keine andere</translation>
        </message>
        <message>
            <source>The archive is not signed, because %1. Anybody could have made it</source>
            <translation>Das Archiv ist nicht signiert, weil %1. Jeder könnte es erstellt haben</translation>
        </message>
        <message>
            <source>The certificate is not the one that the manifest names</source>
            <translation>Das Zertifikat ist nicht das, welches das Manifest nennt</translation>
        </message>
        <message>
            <source>The signature does not match the manifest: one of them was changed</source>
            <translation>Die Signatur passt nicht zum Manifest: Eines von beiden wurde geändert</translation>
        </message>
        <message>
            <source>The manifest is signed by %1</source>
            <translation>Das Manifest ist von %1 signiert</translation>
        </message>
        <message>
            <source>The name %1 is known here, but not with this key: a stranger may have taken it. Compare the fingerprint with the signer's</source>
            <translation>Der Name %1 ist hier bekannt, aber nicht mit diesem Schlüssel: Ein Fremder kann ihn angenommen haben. Vergleichen Sie den Fingerabdruck mit dem des Unterzeichners</translation>
        </message>
        <message>
            <source>The manifest does not list %1</source>
            <translation>Das Manifest führt %1 nicht auf</translation>
        </message>
        <message>
            <source>%1 is not what the manifest says: it was changed</source>
            <translation>%1 ist nicht, was das Manifest sagt: Es wurde geändert</translation>
        </message>
        <message>
            <source>%1 is unchanged</source>
            <translation>%1 ist unverändert</translation>
        </message>
        <message>
            <source>The journal ends with record %1; the manifest says record %2</source>
            <translation>Das Journal endet mit Eintrag %1; das Manifest sagt Eintrag %2</translation>
        </message>
        <message>
            <source>%1 records follow from each other without a gap</source>
            <translation>%1 Einträge folgen lückenlos aufeinander</translation>
        </message>
        <message>
            <source>The plan is not the one that the manifest names</source>
            <translation>Der Plan ist nicht der, den das Manifest nennt</translation>
        </message>
        <message>
            <source>The plan has the hash that the manifest names</source>
            <translation>Der Plan hat den Hash, den das Manifest nennt</translation>
        </message>
        <message>
            <source>The run cannot be replayed without the plan and journal</source>
            <translation>Ohne Plan und Journal lässt sich der Lauf nicht nachvollziehen</translation>
        </message>
        <message>
            <source>The journal ends with &quot;%1&quot;; the manifest says &quot;%2&quot;</source>
            <translation>Das Journal endet mit „%1“; das Manifest sagt „%2“</translation>
        </message>
        <message>
            <source>Replayed record by record, the plan ends with &quot;%1&quot;</source>
            <translation>Eintrag für Eintrag nachvollzogen, endet der Plan mit „%1“</translation>
        </message>
        <message>
            <source>report.json says what the journal says</source>
            <translation>report.json sagt dasselbe wie das Journal</translation>
        </message>
        <message>
            <source>report.json differs from the journal in: %1</source>
            <translation>report.json unterscheidet sich vom Journal in: %1</translation>
        </message>
        <message>
            <source>report.html matches the journal</source>
            <translation>report.html ist, was das Journal ergibt</translation>
        </message>
        <message>
            <source>report.html does not match the journal: it was changed</source>
            <translation>report.html ist nicht, was das Journal ergibt: Es wurde geändert</translation>
        </message>
        <message>
            <source>report.html is unchanged since a known signer signed it</source>
            <translation>report.html ist so, wie sein hier bekannter Unterzeichner es hinterließ</translation>
        </message>
        <message>
            <source>report.html cannot be checked: it is said to be made by another version (%1), which may word it differently. Believe report.json</source>
            <translation>report.html lässt sich nicht prüfen: Es soll von einer anderen Version (%1) stammen, die es vielleicht anders formuliert. Verlassen Sie sich auf report.json</translation>
        </message>
        <message>
            <source>Missing: manifest.json</source>
            <translation>Fehlt: manifest.json</translation>
        </message>
        <message>
            <source>Intact since %1 signed it. Compare the fingerprint with the signer's</source>
            <translation>Unversehrt, seit %1 es signierte. Vergleichen Sie den Fingerabdruck mit dem des Unterzeichners</translation>
        </message>
        <message>
            <source>Not proven: %1</source>
            <translation>Nicht bewiesen: %1</translation>
        </message>
        <message>
            <source>Consistent in itself, but not signed: it proves nothing by itself</source>
            <translation>In sich stimmig, aber nicht signiert: Für sich allein beweist es nichts</translation>
        </message>
        <message>
            <source>Not to be relied on: %1</source>
            <translation>Kein Verlass darauf: %1</translation>
        </message>
        <message>
            <source>at least %1 of %2</source>
            <translation>mindestens %1 von %2</translation>
        </message>
        <message>
            <source> while it was known, for some time it was not</source>
            <translation> solange es bekannt war, zeitweise war es das nicht</translation>
        </message>
        <message>
            <source>Ready voters over the run: %1; %2 are a majority</source>
            <translation>Bereite Stimmberechtigte während des Laufs: %1; %2 sind eine Mehrheit</translation>
        </message>
        <message>
            <source>Ready nodes over the run: %1; the availability rules need at least %2</source>
            <translation>Bereite Knoten während des Laufs: %1; die Verfügbarkeitsregeln verlangen mindestens %2</translation>
        </message>
        <message>
            <source>Ask for the evidence archive again; do not rely on this one</source>
            <translation>Lassen Sie sich das Nachweisarchiv noch einmal geben; verlassen Sie sich nicht auf dieses</translation>
        </message>
        <message>
            <source>no reason given</source>
            <translation>kein Grund genannt</translation>
        </message>
        <message>
            <source>%1 holds more than %2 bytes</source>
            <translation>%1 enthält mehr als %2 Bytes</translation>
        </message>
        <message>
            <source>The archive cannot be read: %1</source>
            <translation>Das Archiv ist nicht lesbar: %1</translation>
        </message>
        <message>
            <source>The archive</source>
            <translation>Das Archiv</translation>
        </message>
        <message>
            <source>The archive has an unexpected entry &quot;%1&quot;: evidence contains only regular files, no folders</source>
            <translation>Das Archiv hat einen Eintrag „%1“, den kein Nachweis hat: In einem solchen sind nur einfache Dateien ohne Ordner</translation>
        </message>
        <message>
            <source>The archive has %1 twice</source>
            <translation>Das Archiv hat %1 doppelt</translation>
        </message>
        <message>
            <source>The archive cannot be made: %1</source>
            <translation>Das Archiv lässt sich nicht erstellen: %1</translation>
        </message>
        <message>
            <source>This is not a ZIP archive</source>
            <translation>Das ist kein ZIP-Archiv</translation>
        </message>
        <message>
            <source>The archive has more than %1 files</source>
            <translation>Das Archiv hat mehr als %1 Dateien</translation>
        </message>
    </context>
    <context>
        <name>core/run</name>
        <message>
            <source>The run is paused</source>
            <translation>Der Lauf ist angehalten</translation>
        </message>
        <message>
            <source>Resume when you are ready.</source>
            <translation>Setzen Sie fort, wenn Sie so weit sind.</translation>
        </message>
        <message>
            <source>The run was interrupted before &quot;%2&quot; was finished</source>
            <translation>Der Lauf wurde unterbrochen, bevor „%2“ fertig war</translation>
        </message>
        <message>
            <source>Resume: every node is first asked what was done.</source>
            <translation>Fortsetzen: Jeder Knoten wird zuerst gefragt, was getan wurde.</translation>
        </message>
        <message>
            <source>The run cannot be recorded, so nothing is sent</source>
            <translation>Der Lauf lässt sich nicht aufzeichnen, deshalb wird nichts gesendet</translation>
        </message>
        <message>
            <source>Make room on the disk of this workstation, then resume.</source>
            <translation>Schaffen Sie Platz auf der Platte dieses Arbeitsplatzes und setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>Somebody else coordinates this cluster now</source>
            <translation>Jemand anderes koordiniert jetzt diesen Cluster</translation>
        </message>
        <message>
            <source>Wait until they have finished, or agree with them; then resume.</source>
            <translation>Warten Sie, bis die anderen fertig sind, oder einigen Sie sich mit ihnen; setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>The right to coordinate this cluster was taken over by somebody else</source>
            <translation>Das Recht, diesen Cluster zu koordinieren, hat jemand anderes übernommen</translation>
        </message>
        <message>
            <source>Find out who works on the cluster; then resume, which asks for the right again.</source>
            <translation>Finden Sie heraus, wer am Cluster arbeitet; setzen Sie dann fort, dabei wird das Recht neu erbeten.</translation>
        </message>
        <message>
            <source>The right to coordinate this cluster cannot be had: it does not answer</source>
            <translation>Das Recht, diesen Cluster zu koordinieren, ist nicht zu bekommen: Er antwortet nicht</translation>
        </message>
        <message>
            <source>Check the connection to the cluster, then resume.</source>
            <translation>Prüfen Sie die Verbindung zum Cluster und setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>The plan is not for %1 as it is by now</source>
            <translation>Der Plan passt nicht zu %1, wie er inzwischen ist</translation>
        </message>
        <message>
            <source>Cancel this run and make a new plan, which leaves out what is done.</source>
            <translation>Brechen Sie diesen Lauf ab und erstellen Sie einen neuen Plan, der Erledigtes auslässt.</translation>
        </message>
        <message>
            <source>%1 can't be taken out now</source>
            <translation>%1 kann jetzt nicht herausgenommen werden</translation>
        </message>
        <message>
            <source>Then resume: it is judged again.</source>
            <translation>Setzen Sie dann fort: Es wird neu beurteilt.</translation>
        </message>
        <message>
            <source>It can't be told whether %1 can be taken out safely</source>
            <translation>Ob %1 sicher herausgenommen werden kann, lässt sich nicht sagen</translation>
        </message>
        <message>
            <source>Make every node answer, then resume: it is judged again.</source>
            <translation>Sorgen Sie dafür, dass jeder Knoten antwortet, und setzen Sie dann fort: Es wird neu beurteilt.</translation>
        </message>
        <message>
            <source>The checks before %1 do not pass</source>
            <translation>Die Prüfungen vor %1 sind nicht bestanden</translation>
        </message>
        <message>
            <source>Solve what is named, then resume. The checks run again.</source>
            <translation>Lösen Sie, was genannt ist, und setzen Sie dann fort. Die Prüfungen laufen neu.</translation>
        </message>
        <message>
            <source>The checks before %1 warn</source>
            <translation>Die Prüfungen vor %1 warnen</translation>
        </message>
        <message>
            <source>Solve what is named and resume, or accept the warnings.</source>
            <translation>Lösen Sie, was genannt ist, und setzen Sie fort, oder nehmen Sie die Warnungen an.</translation>
        </message>
        <message>
            <source>%1 does not answer, so &quot;%2&quot; was not sent</source>
            <translation>%1 antwortet nicht, deshalb wurde „%2“ nicht gesendet</translation>
        </message>
        <message>
            <source>Check the node and its network, then resume.</source>
            <translation>Prüfen Sie den Knoten und sein Netzwerk und setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>%1 was put back into service, so &quot;%2&quot; was not started</source>
            <translation>%1 wurde wieder in Betrieb genommen, daher wurde „%2“ nicht gestartet</translation>
        </message>
        <message>
            <source>Find out why. Then drain it on its own console and resume, or cancel this run and plan again.</source>
            <translation>Klären Sie den Grund. Räumen Sie den Knoten dann an seiner eigenen Konsole und setzen Sie fort, oder brechen Sie den Lauf ab und planen Sie neu.</translation>
        </message>
        <message>
            <source>The package on %1 is not the planned one</source>
            <translation>Das Paket auf %1 ist nicht das geplante</translation>
        </message>
        <message>
            <source>Stage the package again, then resume.</source>
            <translation>Stellen Sie das Paket noch einmal bereit und setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>&quot;%2&quot; failed on %1</source>
            <translation>„%2“ ist auf %1 fehlgeschlagen</translation>
        </message>
        <message>
            <source>Read the node's own message, solve the problem, then retry the step.</source>
            <translation>Lesen Sie die Meldung des Knotens, lösen Sie das Problem und wiederholen Sie dann den Schritt.</translation>
        </message>
        <message>
            <source>It isn't known whether &quot;%2&quot; was done on %1</source>
            <translation>Ob „%2“ auf %1 ausgeführt wurde, ist nicht bekannt</translation>
        </message>
        <message>
            <source>Look at the node itself, solve the problem, then retry the step. It is only sent again when the node says that it was not done.</source>
            <translation>Sehen Sie sich den Knoten selbst an, lösen Sie das Problem und wiederholen Sie dann den Schritt. Er wird nur noch einmal gesendet, wenn der Knoten sagt, dass es nicht erledigt wurde.</translation>
        </message>
        <message>
            <source>The outcome of &quot;%2&quot; on %1 is unknown</source>
            <translation>Das Ergebnis von „%2“ auf %1 ist unbekannt</translation>
        </message>
        <message>
            <source>Read the step's output and inspect the node. Then run the step again, or confirm that it was done.</source>
            <translation>Lesen Sie die Ausgabe des Schritts, und untersuchen Sie den Knoten. Führen Sie den Schritt dann erneut aus, oder bestätigen Sie, dass er erledigt ist.</translation>
        </message>
        <message>
            <source>%1 still has the leading role, so &quot;%2&quot; was not started</source>
            <translation>%1 hat noch die führende Rolle, daher wurde „%2“ nicht gestartet</translation>
        </message>
        <message>
            <source>Move the role to another node by hand, then resume.</source>
            <translation>Übergeben Sie die Rolle von Hand an einen anderen Knoten, und setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>The run cannot continue safely</source>
            <translation>Der Lauf kann nicht sicher fortgesetzt werden</translation>
        </message>
        <message>
            <source>Verify the new host key and update your known hosts file, then resume.</source>
            <translation>Verifizieren Sie den neuen Hostschlüssel, aktualisieren Sie Ihre bekannten Hosts, und setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>&quot;%2&quot; on %1 takes longer than its limit</source>
            <translation>„%2“ auf %1 dauert länger als die Grenze</translation>
        </message>
        <message>
            <source>Look at the node's own console. Then wait again, or cancel the run.</source>
            <translation>Sehen Sie auf die Konsole des Knotens. Warten Sie dann erneut, oder brechen Sie den Lauf ab.</translation>
        </message>
        <message>
            <source>%1 came back on another version than the target</source>
            <translation>%1 kam mit einer anderen Version als der Zielversion zurück</translation>
        </message>
        <message>
            <source>Read the node's upgrade log. To repeat the installation, end this run and plan again.</source>
            <translation>Lesen Sie das Upgrade-Protokoll des Knotens. Um die Installation zu wiederholen, beenden Sie diesen Lauf und planen Sie neu.</translation>
        </message>
        <message>
            <source>%1 came back, and its own verification failed</source>
            <translation>%1 kam zurück, und seine eigene Prüfung ist fehlgeschlagen</translation>
        </message>
        <message>
            <source>Repair the node with its vendor's tools, then resume.</source>
            <translation>Reparieren Sie den Knoten mit den Werkzeugen des Herstellers und setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>&quot;%2&quot; was done on %1, but it cannot be seen</source>
            <translation>„%2“ wurde auf %1 ausgeführt, ist aber nicht zu sehen</translation>
        </message>
        <message>
            <source>Look at the service on the node, then resume: it is looked at again.</source>
            <translation>Sehen Sie sich den Dienst auf dem Knoten an und setzen Sie dann fort: Es wird neu nachgesehen.</translation>
        </message>
        <message>
            <source>The steps are done, but something temporary was not undone</source>
            <translation>Die Schritte sind erledigt, aber etwas Vorübergehendes wurde nicht zurückgenommen</translation>
        </message>
        <message>
            <source>Undo it by hand, then cancel the run to end it.</source>
            <translation>Nehmen Sie es von Hand zurück und brechen Sie den Lauf dann ab, um ihn zu beenden.</translation>
        </message>
        <message>
            <source>The manual step &quot;%2&quot; is not done</source>
            <translation>Der Schritt von Hand „%2“ ist nicht erledigt</translation>
        </message>
        <message>
            <source>Resume asks for it again.</source>
            <translation>Beim Fortsetzen wird wieder danach gefragt.</translation>
        </message>
        <message>
            <source>A value for &quot;%2&quot; is missing</source>
            <translation>Ein Wert für „%2“ fehlt</translation>
        </message>
        <message>
            <source>Find it in the output or on the node, and enter it.</source>
            <translation>Suchen Sie ihn in der Ausgabe oder auf dem Knoten, und geben Sie ihn ein.</translation>
        </message>
        <message>
            <source>It is not known whether &quot;%2&quot; is needed</source>
            <translation>Es ist unbekannt, ob „%2“ nötig ist</translation>
        </message>
        <message>
            <source>Check the node. Then check again, carry out the step, or skip it.</source>
            <translation>Prüfen Sie den Knoten. Wiederholen Sie dann die Prüfung, führen Sie den Schritt aus, oder überspringen Sie ihn.</translation>
        </message>
        <message>
            <source>The next part would not finish within the maintenance window</source>
            <translation>Der nächste Teil würde nicht innerhalb des Wartungsfensters fertig</translation>
        </message>
        <message>
            <source>Continue outside the window, or cancel the run and plan the rest for another window.</source>
            <translation>Fahren Sie außerhalb des Fensters fort, oder brechen Sie den Lauf ab und planen Sie den Rest für ein anderes Fenster.</translation>
        </message>
        <message>
            <source>The outage was not started, because a node does not answer</source>
            <translation>Die Ausfallzeit wurde nicht begonnen, weil ein Knoten nicht antwortet</translation>
        </message>
        <message>
            <source>The connection to %1 is lost and cannot be reopened</source>
            <translation>Die Verbindung zu %1 ist verloren und kann nicht wiederhergestellt werden</translation>
        </message>
        <message>
            <source>Restore access to the node, then resume.</source>
            <translation>Stellen Sie den Zugang zum Knoten wieder her, und setzen Sie den Lauf fort.</translation>
        </message>
        <message>
            <source>The outage continues until the stopped services are started again</source>
            <translation>Die Ausfallzeit dauert an, bis die angehaltenen Dienste wieder gestartet sind</translation>
        </message>
        <message>
            <source>The product upgrades the other nodes by itself</source>
            <translation>Das Produkt aktualisiert die anderen Knoten selbst</translation>
        </message>
        <message>
            <source>This run is working only on %1</source>
            <translation>Dieser Lauf arbeitet nur an %1</translation>
        </message>
        <message>
            <source>Nothing else is sent to it</source>
            <translation>Sonst wird nichts an ihn gesendet</translation>
        </message>
        <message>
            <source>Nothing was sent to any node</source>
            <translation>An keinen Knoten wurde etwas gesendet</translation>
        </message>
        <message>
            <source>No node is held out by this run</source>
            <translation>Durch diesen Lauf fehlt kein Knoten</translation>
        </message>
        <message>
            <source>the first step</source>
            <translation>dem ersten Schritt</translation>
        </message>
        <message>
            <source>Its users were not interrupted</source>
            <translation>Seine Benutzer wurden nicht unterbrochen</translation>
        </message>
        <message>
            <source>a known word</source>
            <translation>ein bekanntes Wort</translation>
        </message>
        <message>
            <source>the name of a command</source>
            <translation>der Name eines Befehls</translation>
        </message>
        <message>
            <source>the name of an event</source>
            <translation>der Name eines Ereignisses</translation>
        </message>
        <message>
            <source>The journal is not as it was written: record %1 %2</source>
            <translation>Das Journal ist nicht so, wie es geschrieben wurde: Eintrag %1 %2</translation>
        </message>
        <message>
            <source>Do not resume this run; look at the nodes and plan anew</source>
            <translation>Setzen Sie diesen Lauf nicht fort; sehen Sie sich die Knoten an und planen Sie neu</translation>
        </message>
        <message>
            <source>The run was started with the plan %1, but the plan kept for it is %2</source>
            <translation>Der Lauf wurde mit dem Plan %1 gestartet, aber der dafür aufbewahrte Plan ist %2</translation>
        </message>
        <message>
            <source>does not belong to this plan</source>
            <translation>gehört nicht zu diesem Plan</translation>
        </message>
        <message>
            <source>is missing</source>
            <translation>fehlt</translation>
        </message>
        <message>
            <source>does not follow the one before it</source>
            <translation>folgt nicht auf den davor</translation>
        </message>
        <message>
            <source>was changed</source>
            <translation>wurde geändert</translation>
        </message>
        <message>
            <source>%1, run %2</source>
            <translation>%1, Lauf %2</translation>
        </message>
        <message>
            <source>%1 stays on its present version; versions are mixed until it is upgraded</source>
            <translation>%1 bleibt auf seiner jetzigen Version; die Versionen sind gemischt, bis er aktualisiert ist</translation>
        </message>
        <message>
            <source>There is no backup to go back to. %1</source>
            <translation>Es gibt keine Sicherung, zu der man zurückkehren könnte. %1</translation>
        </message>
        <message>
            <source>The run goes on although not every node is ready; every gate is still asked</source>
            <translation>Der Lauf geht weiter, obwohl nicht jeder Knoten bereit ist; jede Schranke wird weiterhin gefragt</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is left out on %2</source>
            <translation>„%1“ wird auf %2 ausgelassen</translation>
        </message>
        <message>
            <source>The outage is ended first</source>
            <translation>Zuerst wird die Ausfallzeit beendet</translation>
        </message>
        <message>
            <source>%1 is brought back and waited for first</source>
            <translation>%1 wird zuerst zurückgebracht und abgewartet</translation>
        </message>
        <message>
            <source>%1 is restarted, even if its installation has failed</source>
            <translation>%1 wird neu gestartet, auch wenn die Installation dort fehlgeschlagen ist</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is undone</source>
            <translation>„%1“ wird zurückgenommen</translation>
        </message>
        <message>
            <source>%1 of %2 nodes stay upgraded: versions are mixed</source>
            <translation>%1 von %2 Knoten bleiben aktualisiert: Die Versionen sind gemischt</translation>
        </message>
        <message>
            <source>Nothing more is sent; the cluster stays as it is</source>
            <translation>Nichts weiter wird gesendet; der Cluster bleibt, wie er ist</translation>
        </message>
        <message>
            <source>Cancel the run</source>
            <translation>Lauf abbrechen</translation>
        </message>
        <message>
            <source>It is done</source>
            <translation>Es ist erledigt</translation>
        </message>
        <message>
            <source>Use this value</source>
            <translation>Diesen Wert verwenden</translation>
        </message>
        <message>
            <source>The run continues with it, and your name is recorded</source>
            <translation>Der Lauf wird damit fortgesetzt, und Ihr Name wird protokolliert</translation>
        </message>
        <message>
            <source>Everything is looked at again before anything is sent</source>
            <translation>Alles wird neu angesehen, bevor etwas gesendet wird</translation>
        </message>
        <message>
            <source>Continue outside the window</source>
            <translation>Außerhalb des Fensters fortfahren</translation>
        </message>
        <message>
            <source>This applies to the next node or outage only, and your name is recorded</source>
            <translation>Das gilt nur für den nächsten Knoten oder die nächste Ausfallzeit, und Ihr Name wird protokolliert</translation>
        </message>
        <message>
            <source>Carry it out</source>
            <translation>Schritt ausführen</translation>
        </message>
        <message>
            <source>The step runs as if its condition were met</source>
            <translation>Der Schritt läuft, als wäre seine Bedingung erfüllt</translation>
        </message>
        <message>
            <source>Skip &quot;%1&quot;</source>
            <translation>„%1“ überspringen</translation>
        </message>
        <message>
            <source>Retry &quot;%1&quot;</source>
            <translation>„%1“ wiederholen</translation>
        </message>
        <message>
            <source>The action runs again from the start</source>
            <translation>Die Aktion läuft noch einmal von vorn</translation>
        </message>
        <message>
            <source>It is asked whether it was done after all; only if not it is sent again</source>
            <translation>Es wird gefragt, ob es doch erledigt wurde; nur wenn nicht, wird es noch einmal gesendet</translation>
        </message>
        <message>
            <source>It was done</source>
            <translation>Es ist erledigt</translation>
        </message>
        <message>
            <source>Choose this only if you have completed the installation by hand. The run goes on with the next step, which may reboot the node. The running version is still verified, and your name is recorded</source>
            <translation>Wählen Sie dies nur, wenn Sie die Installation von Hand abgeschlossen haben. Der Lauf fährt mit dem nächsten Schritt fort, der den Knoten neu starten kann. Die laufende Version wird trotzdem geprüft, und Ihr Name wird festgehalten</translation>
        </message>
        <message>
            <source>Run it again</source>
            <translation>Erneut ausführen</translation>
        </message>
        <message>
            <source>The action runs again from the start, after a new quorum check</source>
            <translation>Die Aktion läuft nach einer neuen Quorumprüfung noch einmal von vorn</translation>
        </message>
        <message>
            <source>The run goes on as if the node had said so; your name is recorded</source>
            <translation>Der Lauf geht weiter, als hätte der Knoten es gesagt; Ihr Name wird festgehalten</translation>
        </message>
        <message>
            <source>The checks run again</source>
            <translation>Die Prüfungen laufen erneut</translation>
        </message>
        <message>
            <source>Accept the warnings</source>
            <translation>Warnungen annehmen</translation>
        </message>
        <message>
            <source>The run goes on anyway; your name is recorded</source>
            <translation>Der Lauf geht trotzdem weiter; Ihr Name wird festgehalten</translation>
        </message>
        <message>
            <source>Wait again</source>
            <translation>Erneut warten</translation>
        </message>
        <message>
            <source>The limit starts anew; nothing is sent</source>
            <translation>Die Grenze beginnt neu; nichts wird gesendet</translation>
        </message>
        <message>
            <source>Do not wait</source>
            <translation>Nicht warten</translation>
        </message>
        <message>
            <source>Ask again</source>
            <translation>Erneut fragen</translation>
        </message>
        <message>
            <source>Only asks; nothing is sent</source>
            <translation>Fragt nur; nichts wird gesendet</translation>
        </message>
        <message>
            <source>It is asked whether it was done; only if not it is sent again</source>
            <translation>Es wird gefragt, ob es erledigt wurde; nur wenn nicht, wird es noch einmal gesendet</translation>
        </message>
        <message>
            <source>Goes on with the next step</source>
            <translation>Geht mit dem nächsten Schritt weiter</translation>
        </message>
        <message>
            <source>Go on without this step</source>
            <translation>Ohne diesen Schritt fortfahren</translation>
        </message>
        <message>
            <source>The remaining steps are carried out. You have to complete this one by hand</source>
            <translation>Die übrigen Schritte werden ausgeführt. Diesen müssen Sie von Hand erledigen</translation>
        </message>
        <message>
            <source>End now</source>
            <translation>Jetzt beenden</translation>
        </message>
        <message>
            <source>The run ends; %1 is left as it is</source>
            <translation>Der Lauf endet; %1 bleibt, wie er ist</translation>
        </message>
        <message>
            <source>The run ends and leaves everything as it is</source>
            <translation>Der Lauf endet und lässt alles, wie es ist</translation>
        </message>
        <message>
            <source>It is not done</source>
            <translation>Es ist nicht erledigt</translation>
        </message>
        <message>
            <source>The run pauses</source>
            <translation>Der Lauf hält an</translation>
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
            <source>%1 is brought back first</source>
            <translation>%1 wird zuerst zurückgebracht</translation>
        </message>
        <message>
            <source>The step at work is finished first</source>
            <translation>Der laufende Schritt wird zuerst beendet</translation>
        </message>
        <message>
            <source>Do not pause</source>
            <translation>Nicht anhalten</translation>
        </message>
        <message>
            <source>a version</source>
            <translation>eine Version</translation>
        </message>
        <message>
            <source>; %1 answered last %2 ago</source>
            <translation>; %1 antwortete zuletzt vor %2</translation>
        </message>
        <message>
            <source>the right to coordinate the cluster</source>
            <translation>das Recht, den Cluster zu koordinieren</translation>
        </message>
        <message>
            <source>an answer of every node after the interruption</source>
            <translation>eine Antwort jedes Knotens nach der Unterbrechung</translation>
        </message>
        <message>
            <source>a fresh look at the cluster</source>
            <translation>einen frischen Blick auf den Cluster</translation>
        </message>
        <message>
            <source>%1 to accept it</source>
            <translation>dass %1 es annimmt</translation>
        </message>
        <message>
            <source>%1 to finish it</source>
            <translation>dass %1 es beendet</translation>
        </message>
        <message>
            <source>word of whether it was done</source>
            <translation>Nachricht, ob es erledigt wurde</translation>
        </message>
        <message>
            <source>the next try in %1</source>
            <translation>den nächsten Versuch in %1</translation>
        </message>
        <message>
            <source>still missing: %1</source>
            <translation>noch fehlt: %1</translation>
        </message>
        <message>
            <source>a person to say that it is done</source>
            <translation>dass eine Person sagt, dass es erledigt ist</translation>
        </message>
        <message>
            <source>a person to enter the value</source>
            <translation>die Eingabe des Werts</translation>
        </message>
        <message>
            <source>the maintenance window to open</source>
            <translation>den Beginn des Wartungsfensters</translation>
        </message>
        <message>
            <source> (longer than the usual %1)</source>
            <translation> (länger als die üblichen %1)</translation>
        </message>
        <message>
            <source>mixed versions: %1</source>
            <translation>gemischte Versionen: %1</translation>
        </message>
        <message>
            <source>not undone: %1</source>
            <translation>nicht zurückgenommen: %1</translation>
        </message>
        <message>
            <source>an installation on %1 that may be incomplete</source>
            <translation>eine möglicherweise unvollständige Installation auf %1</translation>
        </message>
        <message>
            <source>%1, which was not seen to come back</source>
            <translation>%1, dessen Rückkehr nicht gesehen wurde</translation>
        </message>
        <message>
            <source>It leaves nothing behind</source>
            <translation>Er hinterlässt nichts</translation>
        </message>
        <message>
            <source>It leaves behind %1</source>
            <translation>Er hinterlässt %1</translation>
        </message>
        <message>
            <source>Ended after a problem. </source>
            <translation>Nach einem Problem beendet. </translation>
        </message>
        <message>
            <source>Ended with %1. </source>
            <translation>Beendet mit %1. </translation>
        </message>
        <message>
            <source>Step %1 of %2, &quot;%3&quot; on %4</source>
            <translation>Schritt %1 von %2, „%3“ auf %4</translation>
        </message>
        <message>
            <source>Planned, not started</source>
            <translation>Geplant, nicht gestartet</translation>
        </message>
        <message>
            <source>Resuming: every node is asked before anything is sent</source>
            <translation>Wird fortgesetzt: Jeder Knoten wird gefragt, bevor etwas gesendet wird</translation>
        </message>
        <message>
            <source>. It pauses before %1</source>
            <translation>. Er hält vor %1 an</translation>
        </message>
        <message>
            <source>. It pauses before the next step</source>
            <translation>. Er hält vor dem nächsten Schritt an</translation>
        </message>
        <message>
            <source>Cancelling. %1</source>
            <translation>Wird abgebrochen. %1</translation>
        </message>
        <message>
            <source>Finished. The nodes report no version, so Quorate has not verified that they run %1</source>
            <translation>Fertig. Die Knoten melden keine Version; daher hat Quorate nicht geprüft, ob %1 auf ihnen läuft</translation>
        </message>
        <message>
            <source>Finished: %1 node on %2</source>
            <translation>Fertig: %1 Knoten auf %2</translation>
        </message>
        <message>
            <source>Finished: %1 nodes on %2</source>
            <translation>Fertig: %1 Knoten auf %2</translation>
        </message>
        <message>
            <source>Cancelled. %1</source>
            <translation>Abgebrochen. %1</translation>
        </message>
        <message>
            <source>%1 does not answer. %2</source>
            <translation>%1 antwortet nicht. %2</translation>
        </message>
        <message>
            <source>%1 is not ready. If you have not started this step yet, wait until it is.</source>
            <translation>%1 ist nicht bereit. Wenn Sie diesen Schritt noch nicht begonnen haben, warten Sie, bis der Knoten bereit ist.</translation>
        </message>
        <message>
            <source>%1 has the leading role now. If you have not started this step yet, move the role to another node first.</source>
            <translation>%1 hat jetzt die führende Rolle. Wenn Sie diesen Schritt noch nicht begonnen haben, verlegen Sie die Rolle zuerst auf einen anderen Knoten.</translation>
        </message>
        <message>
            <source>Downgrade to %1 · %2</source>
            <translation>Downgrade auf %1 · %2</translation>
        </message>
        <message>
            <source>Upgrade to %1 · %2</source>
            <translation>Upgrade auf %1 · %2</translation>
        </message>
        <message>
            <source>This keeps the run from being cancelled cleanly. Solve it and continue, or end the run now and leave the node as it is.</source>
            <translation>Deshalb lässt sich der Lauf nicht sauber abbrechen. Beheben Sie das und setzen Sie fort, oder beenden Sie den Lauf jetzt und lassen Sie den Knoten, wie er ist.</translation>
        </message>
        <message>
            <source>so this output may be incomplete.</source>
            <translation>daher ist diese Ausgabe möglicherweise unvollständig.</translation>
        </message>
        <message>
            <source>This step needs a value: %1</source>
            <translation>Dieser Schritt benötigt einen Wert: %1</translation>
        </message>
        <message>
            <source>Confirm it again, with the value</source>
            <translation>Bestätigen Sie ihn erneut, mit dem Wert</translation>
        </message>
        <message>
            <source>This step takes no value</source>
            <translation>Dieser Schritt nimmt keinen Wert an</translation>
        </message>
        <message>
            <source>Correct it and confirm again</source>
            <translation>Korrigieren Sie ihn, und bestätigen Sie erneut</translation>
        </message>
        <message>
            <source>%1 says that it is not done</source>
            <translation>%1 sagt, dass es nicht erledigt ist</translation>
        </message>
        <message>
            <source>confirmed by %1</source>
            <translation>bestätigt von %1</translation>
        </message>
        <message>
            <source>given up: the run was ended by a person</source>
            <translation>aufgegeben: Der Lauf wurde von einer Person beendet</translation>
        </message>
        <message>
            <source>failed; the run was cancelled</source>
            <translation>fehlgeschlagen; der Lauf wurde abgebrochen</translation>
        </message>
        <message>
            <source>the run was cancelled</source>
            <translation>der Lauf wurde abgebrochen</translation>
        </message>
        <message>
            <source>warnings accepted by %1</source>
            <translation>Warnungen angenommen von %1</translation>
        </message>
        <message>
            <source>skipped by %1</source>
            <translation>übersprungen von %1</translation>
        </message>
        <message>
            <source>%1 does not report %2</source>
            <translation>%1 meldet nicht: %2</translation>
        </message>
        <message>
            <source>its version</source>
            <translation>seine Version</translation>
        </message>
        <message>
            <source>it is on %1 already</source>
            <translation>er hat schon %1</translation>
        </message>
        <message>
            <source>no updates are offered</source>
            <translation>keine Aktualisierungen werden angeboten</translation>
        </message>
        <message>
            <source>nobody has looked for updates</source>
            <translation>niemand hat nach Aktualisierungen gesucht</translation>
        </message>
        <message>
            <source>whether updates are available</source>
            <translation>ob Updates verfügbar sind</translation>
        </message>
        <message>
            <source>no restart is needed</source>
            <translation>kein Neustart ist nötig</translation>
        </message>
        <message>
            <source>whether it needs a reboot</source>
            <translation>ob er einen Neustart benötigt</translation>
        </message>
        <message>
            <source>it is not the leader</source>
            <translation>er führt nicht</translation>
        </message>
        <message>
            <source>it has not restarted</source>
            <translation>er hat nicht neu gestartet</translation>
        </message>
        <message>
            <source>a boot ID</source>
            <translation>eine Boot-ID</translation>
        </message>
        <message>
            <source>the fact &quot;%1&quot;</source>
            <translation>die Eigenschaft „%1“</translation>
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
            <source>it is not needed</source>
            <translation>er ist nicht nötig</translation>
        </message>
        <message>
            <source>nothing to undo</source>
            <translation>nichts zurückzunehmen</translation>
        </message>
        <message>
            <source>there is nothing to verify</source>
            <translation>es gibt nichts zu prüfen</translation>
        </message>
        <message>
            <source>%1 has not answered</source>
            <translation>%1 hat nicht geantwortet</translation>
        </message>
        <message>
            <source>found done when asked</source>
            <translation>auf Nachfrage als erledigt vorgefunden</translation>
        </message>
        <message>
            <source>it is still at work</source>
            <translation>er arbeitet noch daran</translation>
        </message>
        <message>
            <source>It was done, but has been undone since</source>
            <translation>Es war erledigt, wurde aber inzwischen rückgängig gemacht</translation>
        </message>
        <message>
            <source>The node began it, and says that it failed</source>
            <translation>Der Knoten hat damit begonnen und sagt, dass es fehlgeschlagen ist</translation>
        </message>
        <message>
            <source>the cluster cannot tell yet whether it was done</source>
            <translation>der Cluster kann noch nicht sagen, ob es erledigt wurde</translation>
        </message>
        <message>
            <source>Nobody carries out this run now</source>
            <translation>Niemand führt diesen Lauf jetzt aus</translation>
        </message>
        <message>
            <source>. Then resume.</source>
            <translation>. Setzen Sie dann fort.</translation>
        </message>
        <message>
            <source>Paused before &quot;%1&quot;</source>
            <translation>Angehalten vor „%1“</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is still to be undone</source>
            <translation>„%1“ ist noch zurückzunehmen</translation>
        </message>
        <message>
            <source>It was sent %1 times, and the node never started it</source>
            <translation>Es wurde %1-mal gesendet, und der Knoten hat nie damit begonnen</translation>
        </message>
        <message>
            <source>not started; the run was cancelled</source>
            <translation>nicht begonnen; der Lauf wurde abgebrochen</translation>
        </message>
        <message>
            <source>The node accepted the job, but no longer has a record of it</source>
            <translation>Der Knoten hat den Job angenommen, hat aber keine Aufzeichnung mehr davon</translation>
        </message>
        <message>
            <source>postponed: %1 leads now, so the others go first</source>
            <translation>verschoben: %1 führt jetzt, deshalb gehen die anderen zuerst</translation>
        </message>
        <message>
            <source>&quot;%1&quot; left out on %2</source>
            <translation>„%1“ auf %2 ausgelassen</translation>
        </message>
        <message>
            <source>&quot;%1&quot; left out</source>
            <translation>„%1“ ausgelassen</translation>
        </message>
        <message>
            <source>%1 not upgraded</source>
            <translation>%1 nicht aktualisiert</translation>
        </message>
        <message>
            <source>the window ended %1 ago</source>
            <translation>das Fenster endete vor %1</translation>
        </message>
        <message>
            <source>it is expected to take %1, and %2 remain</source>
            <translation>er dauert voraussichtlich %1, und es bleiben %2</translation>
        </message>
        <message>
            <source>not every node was asked yet</source>
            <translation>noch nicht jeder Knoten wurde gefragt</translation>
        </message>
        <message>
            <source>all checks passed</source>
            <translation>alle Prüfungen bestanden</translation>
        </message>
        <message>
            <source>passed; accepted: %1</source>
            <translation>bestanden; angenommen: %1</translation>
        </message>
        <message>
            <source>it runs %1, and not %2 any more</source>
            <translation>er hat %1 und nicht mehr %2</translation>
        </message>
        <message>
            <source>%1 is still out</source>
            <translation>%1 fehlt noch</translation>
        </message>
        <message>
            <source>%1 does not have the package %2</source>
            <translation>%1 hat das Paket %2 nicht</translation>
        </message>
        <message>
            <source>%1 has not verified the package: %2</source>
            <translation>%1 hat das Paket nicht geprüft: %2</translation>
        </message>
        <message>
            <source>The package on %1 is not the planned one: its SHA-256 is %2, planned is %3</source>
            <translation>Das Paket auf %1 ist nicht das geplante: Sein SHA-256 ist %2, geplant ist %3</translation>
        </message>
        <message>
            <source>The plan does not say what this step does</source>
            <translation>Der Plan sagt nicht, was dieser Schritt tut</translation>
        </message>
        <message>
            <source>ready on %1</source>
            <translation>bereit mit %1</translation>
        </message>
        <message>
            <source>an answer of %1</source>
            <translation>eine Antwort von %1</translation>
        </message>
        <message>
            <source>the version of %1</source>
            <translation>die Version von %1</translation>
        </message>
        <message>
            <source>agreement among the nodes</source>
            <translation>Einigkeit unter den Knoten</translation>
        </message>
        <message>
            <source>an answer of every node</source>
            <translation>eine Antwort jedes Knotens</translation>
        </message>
        <message>
            <source>the rule &quot;%1&quot;</source>
            <translation>die Regel „%1“</translation>
        </message>
        <message>
            <source>%1 of %2 voters</source>
            <translation>%1 von %2 Stimmberechtigten</translation>
        </message>
        <message>
            <source>%1 is on %2, expected %3</source>
            <translation>%1 hat %2, erwartet ist %3</translation>
        </message>
        <message>
            <source>%1 still runs on %2</source>
            <translation>%1 hat noch %2</translation>
        </message>
    </context>
    <context>
        <name>core/secret</name>
        <message>
            <source>The keychain has no such entry</source>
            <translation>Der Schlüsselbund hat keinen solchen Eintrag</translation>
        </message>
        <message>
            <source>There is no keychain: %1</source>
            <translation>Es gibt keinen Schlüsselbund: %1</translation>
        </message>
        <message>
            <source>Passwords are asked for each time</source>
            <translation>Passwörter werden jedes Mal erfragt</translation>
        </message>
        <message>
            <source>The keychain is locked: %1</source>
            <translation>Der Schlüsselbund ist gesperrt: %1</translation>
        </message>
        <message>
            <source>Unlock it, or type the password</source>
            <translation>Entsperren Sie ihn oder geben Sie das Passwort ein</translation>
        </message>
        <message>
            <source>The keychain failed: %1</source>
            <translation>Der Schlüsselbund ist fehlgeschlagen: %1</translation>
        </message>
        <message>
            <source>Until it works, passwords are asked for each time</source>
            <translation>Bis er funktioniert, werden Passwörter jedes Mal erfragt</translation>
        </message>
        <message>
            <source>The keychain has not answered for %1</source>
            <translation>Der Schlüsselbund hat %1 lang nicht geantwortet</translation>
        </message>
        <message>
            <source>Unlock it and try again; nothing was changed by us</source>
            <translation>Entsperren Sie ihn und versuchen Sie es erneut; von uns wurde nichts geändert</translation>
        </message>
        <message>
            <source>There is no such entry</source>
            <translation>Es gibt keinen solchen Eintrag</translation>
        </message>
    </context>
    <context>
        <name>core/service</name>
        <message>
            <source>Logging in to %1 needs an answer, and nobody can be asked</source>
            <translation>Die Anmeldung bei %1 braucht eine Antwort, aber niemand kann gefragt werden</translation>
        </message>
        <message>
            <source>This version does not know clusters of the kind &quot;%1&quot;</source>
            <translation>Diese Version kennt keine Cluster der Art „%1“</translation>
        </message>
        <message>
            <source>Use the version that connected it</source>
            <translation>Verwenden Sie die Version, die ihn verbunden hat</translation>
        </message>
        <message>
            <source>Cannot make the folder &quot;%1&quot;</source>
            <translation>Der Ordner „%1“ lässt sich nicht anlegen</translation>
        </message>
        <message>
            <source>Choose another one with --home</source>
            <translation>Wählen Sie mit --home einen anderen</translation>
        </message>
        <message>
            <source>it names no program</source>
            <translation>er nennt kein Programm</translation>
        </message>
        <message>
            <source>it had not ended after %1</source>
            <translation>er war nach %1 noch nicht zu Ende</translation>
        </message>
        <message>
            <source>it ended with code %1</source>
            <translation>er endete mit Code %1</translation>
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
            <source>Try it in a terminal, then correct it under Alerts</source>
            <translation>Probieren Sie ihn in einem Terminal aus und berichtigen Sie ihn dann unter „Benachrichtigungen“</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is no https address</source>
            <translation>„%1“ ist keine https-Adresse</translation>
        </message>
        <message>
            <source>Give it as https://host/path, without a user or password</source>
            <translation>Geben Sie sie als https://host/pfad an, ohne Benutzer und Passwort</translation>
        </message>
        <message>
            <source>PagerDuty needs an integration key of 32 characters</source>
            <translation>PagerDuty benötigt einen Integrationsschlüssel mit 32 Zeichen</translation>
        </message>
        <message>
            <source>Copy it from the service's Events API v2 integration</source>
            <translation>Kopieren Sie ihn aus der Events-API-v2-Integration des Dienstes</translation>
        </message>
        <message>
            <source>The command names no program</source>
            <translation>Der Befehl nennt kein Programm</translation>
        </message>
        <message>
            <source>Give a program and its arguments</source>
            <translation>Geben Sie ein Programm und seine Argumente an</translation>
        </message>
        <message>
            <source>A test of Quorate's alerts</source>
            <translation>Eine Probe der Benachrichtigungen von Quorate</translation>
        </message>
        <message>
            <source>Nothing has happened.</source>
            <translation>Es ist nichts geschehen.</translation>
        </message>
        <message>
            <source>An alert was not sent</source>
            <translation>Eine Benachrichtigung wurde nicht gesendet</translation>
        </message>
        <message>
            <source>Its certificate is not from a trusted CA</source>
            <translation>Sein Zertifikat stammt nicht von einer vertrauenswürdigen CA</translation>
        </message>
        <message>
            <source>Add that CA on the Certificates tab, with More, Add a trusted CA</source>
            <translation>Fügen Sie diese CA im Reiter „Zertifikate“ unter „Mehr“ als vertrauenswürdige CA hinzu</translation>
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
            <source>SSH login failed</source>
            <translation>SSH-Anmeldung fehlgeschlagen</translation>
        </message>
        <message>
            <source>Host key not trusted</source>
            <translation>Hostschlüssel nicht vertrauenswürdig</translation>
        </message>
        <message>
            <source>%1 was interrupted</source>
            <translation>%1 wurde unterbrochen</translation>
        </message>
        <message>
            <source>%1 is waiting for you</source>
            <translation>%1 wartet auf Sie</translation>
        </message>
        <message>
            <source>Open the run</source>
            <translation>Lauf öffnen</translation>
        </message>
        <message>
            <source>Run %1 can't be read</source>
            <translation>Lauf %1 ist nicht lesbar</translation>
        </message>
        <message>
            <source>No other run can start on this cluster before it is given up</source>
            <translation>Kein anderer Lauf kann auf diesem Cluster starten, bevor er aufgegeben wird</translation>
        </message>
        <message>
            <source>Look at it</source>
            <translation>Ansehen</translation>
        </message>
        <message>
            <source>Majority lost</source>
            <translation>Mehrheit verloren</translation>
        </message>
        <message>
            <source>Availability rule broken</source>
            <translation>Verfügbarkeitsregel verletzt</translation>
        </message>
        <message>
            <source>Look at the nodes</source>
            <translation>Knoten ansehen</translation>
        </message>
        <message>
            <source>Certificate not trusted</source>
            <translation>Zertifikat nicht vertraut</translation>
        </message>
        <message>
            <source>No node can be reached</source>
            <translation>Kein Knoten ist erreichbar</translation>
        </message>
        <message>
            <source>The cluster may be down, or only this computer cut off</source>
            <translation>Der Cluster ist vielleicht ausgefallen, oder nur dieser Rechner ist abgeschnitten</translation>
        </message>
        <message>
            <source>%1 was cut short</source>
            <translation>%1 wurde unterbrochen</translation>
        </message>
        <message>
            <source>Choose it again to continue: finished work is not repeated</source>
            <translation>Wählen Sie es noch einmal, um fortzufahren: Was getan ist, wird nicht noch einmal getan</translation>
        </message>
        <message>
            <source>Left to undo</source>
            <translation>Noch zurückzunehmen</translation>
        </message>
        <message>
            <source>%1 takes no work</source>
            <translation>%1 nimmt keine Arbeit an</translation>
        </message>
        <message>
            <source>A run ended and left it that way</source>
            <translation>Ein Lauf ist beendet und hat ihn so zurückgelassen</translation>
        </message>
        <message>
            <source>Resume it…</source>
            <translation>Freigeben…</translation>
        </message>
        <message>
            <source>An upgrade is unfinished</source>
            <translation>Ein Upgrade ist nicht abgeschlossen</translation>
        </message>
        <message>
            <source>A certificate is not trusted</source>
            <translation>Einem Zertifikat wird nicht vertraut</translation>
        </message>
        <message>
            <source>%1, served by %2.</source>
            <translation>%1, ausgeliefert von %2.</translation>
        </message>
        <message>
            <source>A certificate has expired</source>
            <translation>Ein Zertifikat ist abgelaufen</translation>
        </message>
        <message>
            <source>A certificate expires today</source>
            <translation>Ein Zertifikat läuft heute ab</translation>
        </message>
        <message>
            <source>A certificate expires tomorrow</source>
            <translation>Ein Zertifikat läuft morgen ab</translation>
        </message>
        <message>
            <source>A certificate expires in %1 days</source>
            <translation>Ein Zertifikat läuft in %1 Tagen ab</translation>
        </message>
        <message>
            <source>%1, the authority of %2.</source>
            <translation>%1, die Zertifizierungsstelle von %2.</translation>
        </message>
        <message>
            <source>cut off</source>
            <translation>abgeschnitten</translation>
        </message>
        <message>
            <source>not ready</source>
            <translation>nicht bereit</translation>
        </message>
        <message>
            <source>%1 is down</source>
            <translation>%1 ist ausgefallen</translation>
        </message>
        <message>
            <source>One more failure stops the cluster.</source>
            <translation>Ein weiterer Ausfall bringt den Cluster zum Stillstand.</translation>
        </message>
        <message>
            <source>All licences are in use</source>
            <translation>Alle Lizenzen sind in Gebrauch</translation>
        </message>
        <message>
            <source>A pool is nearly full</source>
            <translation>Ein Pool ist fast voll</translation>
        </message>
        <message>
            <source>%1: %2 licences.</source>
            <translation>%1: %2 Lizenzen.</translation>
        </message>
        <message>
            <source>out of reach</source>
            <translation>außer Reichweite</translation>
        </message>
        <message>
            <source>its peers</source>
            <translation>den anderen</translation>
        </message>
        <message>
            <source>this console</source>
            <translation>dieser Konsole</translation>
        </message>
        <message>
            <source>The cluster has been without its majority for %1</source>
            <translation>Der Cluster ist seit %1 ohne Mehrheit</translation>
        </message>
        <message>
            <source>The cluster was without its majority for %1</source>
            <translation>Der Cluster war %1 lang ohne Mehrheit</translation>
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
            <source>No node has been within reach for %1</source>
            <translation>Seit %1 ist kein Knoten in Reichweite</translation>
        </message>
        <message>
            <source>No node was within reach for %1</source>
            <translation>%1 lang war kein Knoten in Reichweite</translation>
        </message>
        <message>
            <source>%1 has been %2 for %3</source>
            <translation>%1 ist seit %3 %2</translation>
        </message>
        <message>
            <source>%1 was %2 for %3</source>
            <translation>%1 war %3 lang %2</translation>
        </message>
        <message>
            <source>%1 (planned: %2)</source>
            <translation>%1 (geplant: %2)</translation>
        </message>
        <message>
            <source>%1, as seen by %2</source>
            <translation>%1, gesehen von %2</translation>
        </message>
        <message>
            <source>endpoints of %1</source>
            <translation>Endpunkte von %1</translation>
        </message>
        <message>
            <source>No TLS endpoint is known</source>
            <translation>Es ist kein TLS-Endpunkt bekannt</translation>
        </message>
        <message>
            <source>It could not be asked for a second certificate (EC or RSA): %1</source>
            <translation>Ein zweites Zertifikat (EC oder RSA) konnte nicht abgefragt werden: %1</translation>
        </message>
        <message>
            <source>The cluster did not list its endpoints in time</source>
            <translation>Der Cluster hat seine Endpunkte nicht rechtzeitig genannt</translation>
        </message>
        <message>
            <source>This port is often behind a firewall; check from a computer that can reach it</source>
            <translation>Dieser Port liegt oft hinter einer Firewall; prüfen Sie von einem Computer aus, der ihn erreicht</translation>
        </message>
        <message>
            <source>Choose a folder of your own</source>
            <translation>Wählen Sie einen eigenen Ordner</translation>
        </message>
        <message>
            <source>Sign in at https://%1/adminconsole, and choose Cluster Management, then Settings</source>
            <translation>Melden Sie sich unter https://%1/adminconsole an und wählen Sie Cluster Management, dann Settings</translation>
        </message>
        <message>
            <source>Import certificate.pem below Certificate and key.pem below Private Key, and click Apply; it takes some minutes</source>
            <translation>Importieren Sie certificate.pem unter Certificate und key.pem unter Private Key und klicken Sie auf Apply; das dauert einige Minuten</translation>
        </message>
        <message>
            <source>Open Admin Settings, Interfaces, and the interface &quot;web&quot;</source>
            <translation>Öffnen Sie Admin Settings, Interfaces und die Schnittstelle „web“</translation>
        </message>
        <message>
            <source>Upload key-and-certificate.pem as its certificate, in PEM form</source>
            <translation>Laden Sie key-and-certificate.pem als Zertifikat hoch, im PEM-Format</translation>
        </message>
        <message>
            <source>Restart the web service if it asks for that</source>
            <translation>Starten Sie den Webdienst neu, wenn das verlangt wird</translation>
        </message>
        <message>
            <source>Put certificate.pem and key.pem where the server reads its own from; some want both in one file: key-and-certificate.pem</source>
            <translation>Legen Sie certificate.pem und key.pem dorthin, wo der Server seine liest; manche wollen beides in einer Datei: key-and-certificate.pem</translation>
        </message>
        <message>
            <source>Let the server read them again</source>
            <translation>Lassen Sie den Server sie neu lesen</translation>
        </message>
        <message>
            <source>No former certificate was kept here</source>
            <translation>Hier wurde kein früheres Zertifikat aufbewahrt</translation>
        </message>
        <message>
            <source>Apply its files again</source>
            <translation>Wenden Sie seine Dateien noch einmal an</translation>
        </message>
        <message>
            <source>Keep a copy of the current certificate and key for rollback</source>
            <translation>Heben Sie eine Kopie des jetzigen Zertifikats und Schlüssels auf, für den Weg zurück</translation>
        </message>
        <message>
            <source>The new ones are in %1, which only you can open</source>
            <translation>Die neuen liegen in %1, das nur Sie öffnen können</translation>
        </message>
        <message>
            <source>When every endpoint serves the new certificate, delete that folder: the key in it is not encrypted</source>
            <translation>Wenn jeder Endpunkt das neue Zertifikat ausliefert, löschen Sie diesen Ordner: Der Schlüssel darin ist nicht verschlüsselt</translation>
        </message>
        <message>
            <source>The folder %1 cannot be made private</source>
            <translation>Der Ordner %1 lässt sich nicht vor anderen schützen</translation>
        </message>
        <message>
            <source>has ended</source>
            <translation>ist abgelaufen</translation>
        </message>
        <message>
            <source>expires within a day</source>
            <translation>läuft innerhalb eines Tages ab</translation>
        </message>
        <message>
            <source>expires within %1 days</source>
            <translation>läuft innerhalb von %1 Tagen ab</translation>
        </message>
        <message>
            <source>There is no root certificate in it</source>
            <translation>Es ist kein Wurzelzertifikat enthalten</translation>
        </message>
        <message>
            <source>Add the self-signed certificate at the top of the chain</source>
            <translation>Fügen Sie das selbstsignierte Zertifikat an der Spitze der Kette hinzu</translation>
        </message>
        <message>
            <source>The certificate of %1 %2</source>
            <translation>Das Zertifikat von %1 %2</translation>
        </message>
        <message>
            <source>%1 certificates expire soon, the first of them %2: %3</source>
            <translation>%1 Zertifikate laufen bald ab, das erste davon %2: %3</translation>
        </message>
        <message>
            <source>the former certificate</source>
            <translation>das frühere Zertifikat</translation>
        </message>
        <message>
            <source>The previous certificate has already been restored. Another rollback would reinstall the withdrawn one, %1</source>
            <translation>Das vorherige Zertifikat wurde bereits wiederhergestellt. Erneutes Zurücksetzen würde das zurückgezogene wieder installieren, %1</translation>
        </message>
        <message>
            <source>Nothing was changed. To use that one again, apply its files</source>
            <translation>Es wurde nichts geändert. Um es wieder zu verwenden, wenden Sie seine Dateien an</translation>
        </message>
        <message>
            <source>That certificate has expired, so clients will reject it</source>
            <translation>Dieses Zertifikat ist abgelaufen; Clients werden es ablehnen</translation>
        </message>
        <message>
            <source>This cluster is not known here any more</source>
            <translation>Dieser Cluster ist hier nicht mehr bekannt</translation>
        </message>
        <message>
            <source>Connect it again</source>
            <translation>Verbinden Sie ihn noch einmal</translation>
        </message>
        <message>
            <source>This cluster has several certificates</source>
            <translation>Dieser Cluster hat mehrere Zertifikate</translation>
        </message>
        <message>
            <source>There is no certificate &quot;%1&quot;</source>
            <translation>Das Zertifikat „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>Make one on the cluster first</source>
            <translation>Erstellen Sie zuerst eines auf dem Cluster</translation>
        </message>
        <message>
            <source>Choose one: </source>
            <translation>Wählen Sie eines: </translation>
        </message>
        <message>
            <source>This cluster is read-only here</source>
            <translation>Dieser Cluster wird hier nur gelesen</translation>
        </message>
        <message>
            <source>Switch read-only mode off first</source>
            <translation>Schalten Sie zuerst „Nur lesen“ aus</translation>
        </message>
        <message>
            <source>A run of this cluster has not ended</source>
            <translation>Ein Lauf dieses Clusters ist noch nicht beendet</translation>
        </message>
        <message>
            <source>Let it end, or cancel it first</source>
            <translation>Lassen Sie ihn enden oder brechen Sie ihn zuerst ab</translation>
        </message>
        <message>
            <source>Nothing was sent. Use a certificate without this</source>
            <translation>Nichts wurde gesendet. Verwenden Sie ein Zertifikat ohne dies</translation>
        </message>
        <message>
            <source>Replace certificate %1 with %2</source>
            <translation>Zertifikat %1 durch %2 ersetzen</translation>
        </message>
        <message>
            <source>The current pair cannot be saved for rollback: %1</source>
            <translation>Das bisherige Paar lässt sich nicht für den Rückweg aufbewahren: %1</translation>
        </message>
        <message>
            <source>Nothing was sent. Name a folder to keep it in</source>
            <translation>Nichts wurde gesendet. Nennen Sie einen Ordner, in dem es aufbewahrt wird</translation>
        </message>
        <message>
            <source>The previous certificate has changed since you confirmed</source>
            <translation>Das vorherige Zertifikat hat sich seit Ihrer Bestätigung geändert</translation>
        </message>
        <message>
            <source>Roll certificate %1 back to %2</source>
            <translation>Zertifikat %1 auf %2 zurücksetzen</translation>
        </message>
        <message>
            <source>%1 shows a certificate for %2: give it one for %1, or write the name by which the others reach it</source>
            <translation>%1 zeigt ein Zertifikat für %2: Geben Sie ihm eines für %1, oder schreiben Sie den Namen, unter dem die anderen es erreichen</translation>
        </message>
        <message>
            <source>On %1: copy %2 into the folder MSSData/certificates. In Administrative WebStation open Security Setup, Certificates, and the list of certificates that the server trusts; choose Import, write the file's name and a friendly name, and submit</source>
            <translation>Auf %1: Kopieren Sie %2 in den Ordner MSSData/certificates. Öffnen Sie in Administrative WebStation Security Setup, Certificates und die Liste der Zertifikate, denen der Server vertraut; wählen Sie Import, geben Sie den Dateinamen und einen Anzeigenamen ein und senden Sie ab</translation>
        </message>
        <message>
            <source>%1 is taken: the key would replace what is in it</source>
            <translation>%1 ist vergeben: Der Schlüssel würde ersetzen, was darin steht</translation>
        </message>
        <message>
            <source>Choose a name that is not used yet</source>
            <translation>Wählen Sie einen Namen, der noch frei ist</translation>
        </message>
        <message>
            <source>%1 is there already</source>
            <translation>%1 gibt es schon</translation>
        </message>
        <message>
            <source>Name the file for the request (-o); an older request in it is replaced then</source>
            <translation>Nennen Sie die Datei für die Anforderung (-o); eine ältere Anforderung darin wird dann ersetzt</translation>
        </message>
        <message>
            <source>%1 holds something other than a signing request</source>
            <translation>%1 enthält etwas anderes als eine Zertifikatsanforderung</translation>
        </message>
        <message>
            <source>Choose another name for the request</source>
            <translation>Wählen Sie einen anderen Namen für die Anforderung</translation>
        </message>
        <message>
            <source>A key is written to a file only when it is encrypted</source>
            <translation>Ein Schlüssel wird nur verschlüsselt in eine Datei geschrieben</translation>
        </message>
        <message>
            <source>Give a passphrase, or let the keychain keep the key</source>
            <translation>Geben Sie eine Passphrase an oder lassen Sie den Schlüsselbund den Schlüssel aufbewahren</translation>
        </message>
        <message>
            <source>The request and its key cannot be in one file</source>
            <translation>Die Anforderung und ihr Schlüssel können nicht in einer Datei liegen</translation>
        </message>
        <message>
            <source>Choose another name for one of them</source>
            <translation>Wählen Sie für eines von beiden einen anderen Namen</translation>
        </message>
        <message>
            <source>Its request was made here on %1, and its key is in %2</source>
            <translation>Seine Anforderung wurde hier am %1 erstellt, und sein Schlüssel liegt in %2</translation>
        </message>
        <message>
            <source>Add that file, with its passphrase</source>
            <translation>Fügen Sie diese Datei mit ihrer Passphrase hinzu</translation>
        </message>
        <message>
            <source>The cluster has accepted %1. No endpoint is known, so none was checked.</source>
            <translation>Der Cluster hat %1 angenommen. Es ist kein Endpunkt bekannt, daher wurde keiner geprüft.</translation>
        </message>
        <message>
            <source>No endpoint has answered yet.</source>
            <translation>Noch hat kein Endpunkt geantwortet.</translation>
        </message>
        <message>
            <source>%1 of %2 endpoints serve the previous certificate, %3.</source>
            <translation>%1 von %2 Endpunkten liefern das vorherige Zertifikat aus, %3.</translation>
        </message>
        <message>
            <source>%1 of %2 endpoints serve %3.</source>
            <translation>%1 von %2 Endpunkten liefern %3 aus.</translation>
        </message>
        <message>
            <source>Rolled back.</source>
            <translation>Zurückgesetzt.</translation>
        </message>
        <message>
            <source>This computer does not trust it.</source>
            <translation>Dieser Computer vertraut ihm nicht.</translation>
        </message>
        <message>
            <source>No service of this cluster has settings for a web server in front</source>
            <translation>Kein Dienst dieses Clusters hat Einstellungen für einen vorgelagerten Webserver</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not the address of a web server</source>
            <translation>„%1“ ist nicht die Adresse eines Webservers</translation>
        </message>
        <message>
            <source>Write it like https://web.example.com, without a path</source>
            <translation>Schreiben Sie sie wie https://web.example.com, ohne Pfad</translation>
        </message>
        <message>
            <source>%1 is not answering: %2. Set it up first, or users will hit a dead end.</source>
            <translation>%1 antwortet nicht: %2. Richten Sie ihn zuerst ein, sonst werden Benutzer dorthin geschickt, wo niemand ist.</translation>
        </message>
        <message>
            <source>%1 and the cluster serve the same certificate.</source>
            <translation>%1 und der Cluster liefern dasselbe Zertifikat aus.</translation>
        </message>
        <message>
            <source>%1 serves the certificate %2, the cluster %3. Both need the same one: import the web server's on the page Certificates.</source>
            <translation>%1 liefert das Zertifikat %2 aus, der Cluster %3. Beide brauchen dasselbe: Importieren Sie das des Webservers auf der Seite „Zertifikate“.</translation>
        </message>
        <message>
            <source>The cluster's DNS name is %1. Behind a web server it has to be %2: change it on the appliance.</source>
            <translation>Der DNS-Name des Clusters ist %1. Hinter einem Webserver muss er %2 sein: Ändern Sie ihn auf der Appliance.</translation>
        </message>
        <message>
            <source>Let users connect without a web server in front</source>
            <translation>Benutzer ohne vorgelagerten Webserver kommen lassen</translation>
        </message>
        <message>
            <source>Put the cluster behind %1</source>
            <translation>Den Cluster hinter %1 stellen</translation>
        </message>
        <message>
            <source>%1 takes no new work; if it is not drained yet, do that first.</source>
            <translation>%1 nimmt keine neue Arbeit an; ist er noch nicht geräumt, tun Sie das zuerst.</translation>
        </message>
        <message>
            <source>%1 still takes work: drain it first, or what runs there is cut off.</source>
            <translation>%1 nimmt noch Arbeit an: Räumen Sie ihn zuerst, sonst wird abgeschnitten, was dort läuft.</translation>
        </message>
        <message>
            <source>%1 %2 If Quorate exits meanwhile, or you stop waiting, there is nothing to undo.</source>
            <translation>%1 %2 Wenn Quorate inzwischen endet oder Sie nicht mehr warten, muss nichts zurückgenommen werden.</translation>
        </message>
        <message>
            <source>Copies on this computer are kept in %1</source>
            <translation>Kopien auf diesem Computer liegen in %1</translation>
        </message>
        <message>
            <source>Take a backup of %1 nodes</source>
            <translation>Sicherung von %1 Knoten erstellen</translation>
        </message>
        <message>
            <source>The service is not interrupted. The backup is downloaded to %1; Quorate does not encrypt it.</source>
            <translation>Der Dienst wird nicht unterbrochen. Die Sicherung wird nach %1 heruntergeladen; Quorate verschlüsselt sie nicht.</translation>
        </message>
        <message>
            <source>Nobody is cut off. Backups and their keys are brought to %1; whoever has both can read them.</source>
            <translation>Niemand wird abgeschnitten. Sicherungen und ihre Schlüssel kommen nach %1; wer beides hat, kann sie lesen.</translation>
        </message>
        <message>
            <source>Back up %1</source>
            <translation>%1 sichern</translation>
        </message>
        <message>
            <source>Run the action take-backup on %1</source>
            <translation>Die Aktion take-backup auf %1 ausführen</translation>
        </message>
        <message>
            <source>Remove %1 backups from their nodes</source>
            <translation>%1 Sicherungen von ihren Knoten entfernen</translation>
        </message>
        <message>
            <source>They cannot be restored from the nodes any more. Copies on this computer stay.</source>
            <translation>Von den Knoten lassen sie sich dann nicht mehr wiederherstellen. Kopien auf diesem Rechner bleiben.</translation>
        </message>
        <message>
            <source>Find out why before you do it again</source>
            <translation>Klären Sie den Grund, bevor Sie es wiederholen</translation>
        </message>
        <message>
            <source>It was begun before, and cut short</source>
            <translation>Es wurde schon einmal begonnen und unterbrochen</translation>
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
            <source>Nothing was sent and nothing has to be undone; look at the node yourself if you had begun</source>
            <translation>Nichts wurde gesendet und nichts muss zurückgenommen werden; sehen Sie selbst nach dem Knoten, falls Sie schon begonnen hatten</translation>
        </message>
        <message>
            <source>You stopped draining %1</source>
            <translation>Sie haben das Räumen von %1 gestoppt</translation>
        </message>
        <message>
            <source>Nothing was sent and nothing has to be undone</source>
            <translation>Nichts wurde gesendet und nichts muss zurückgenommen werden</translation>
        </message>
        <message>
            <source>A request was sent before and got no clear answer; look at %1 before you try again</source>
            <translation>Eine Anfrage wurde schon gesendet und bekam keine klare Antwort; sehen Sie sich %1 an, bevor Sie es erneut versuchen</translation>
        </message>
        <message>
            <source>%1 of %2 steps were done and stay: the last was &quot;%3&quot;</source>
            <translation>%1 von %2 Schritten sind erledigt und bleiben: Der letzte war „%3“</translation>
        </message>
        <message>
            <source>%1: refused, nothing was sent: %2</source>
            <translation>%1: abgelehnt, nichts wurde gesendet: %2</translation>
        </message>
        <message>
            <source>%1: not seen done, nothing was sent: %2</source>
            <translation>%1: nicht als erledigt gesehen, nichts wurde gesendet: %2</translation>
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
            <source>Taking the right to change this cluster</source>
            <translation>Das Recht, diesen Cluster zu ändern, wird eingeholt</translation>
        </message>
        <message>
            <source>Waiting for the right to change this cluster: %1</source>
            <translation>Warten auf das Recht, diesen Cluster zu ändern: %1</translation>
        </message>
        <message>
            <source>Asking whether it was done: it was begun before, and cut short</source>
            <translation>Es wird gefragt, ob es getan ist: Es wurde schon einmal begonnen und unterbrochen</translation>
        </message>
        <message>
            <source>Asking every node for the cluster's state</source>
            <translation>Jeder Knoten wird gefragt, wie es dem Cluster geht</translation>
        </message>
        <message>
            <source>%1: to be done by hand; watching</source>
            <translation>%1: von Hand zu tun; wird beobachtet</translation>
        </message>
        <message>
            <source>%1: sent again</source>
            <translation>%1: noch einmal gesendet</translation>
        </message>
        <message>
            <source>%1: sent</source>
            <translation>%1: gesendet</translation>
        </message>
        <message>
            <source>Looking at %1</source>
            <translation>%1 wird angesehen</translation>
        </message>
        <message>
            <source>Sending to %1</source>
            <translation>An %1 wird gesendet</translation>
        </message>
        <message>
            <source>No answer: %1</source>
            <translation>Keine Antwort: %1</translation>
        </message>
        <message>
            <source>%1 accepted and does not answer any more</source>
            <translation>%1 hat angenommen und antwortet nicht mehr</translation>
        </message>
        <message>
            <source>Waiting for %1 to answer again</source>
            <translation>Warten, bis %1 wieder antwortet</translation>
        </message>
        <message>
            <source>It was already done, so it was not sent again</source>
            <translation>Es war bereits erledigt und wurde nicht erneut gesendet</translation>
        </message>
        <message>
            <source>%1 never received the request</source>
            <translation>%1 hat die Anfrage nie erhalten</translation>
        </message>
        <message>
            <source>Check the route to the node and try again</source>
            <translation>Prüfen Sie den Weg zum Knoten und versuchen Sie es erneut</translation>
        </message>
        <message>
            <source>%1 has made no progress for %2</source>
            <translation>%1 kam %2 lang nicht voran</translation>
        </message>
        <message>
            <source>%1 has not ended within its limit of %2</source>
            <translation>%1 ist nicht innerhalb der Grenze von %2 beendet</translation>
        </message>
        <message>
            <source>Look at %1; it may still be at work</source>
            <translation>Sehen Sie sich %1 an; vielleicht läuft es noch</translation>
        </message>
        <message>
            <source>the workload</source>
            <translation>der Workload</translation>
        </message>
        <message>
            <source>Ends after this step</source>
            <translation>Endet nach diesem Schritt</translation>
        </message>
        <message>
            <source>Ask the administrator of the cluster for these rights</source>
            <translation>Bitten Sie die Verwaltung des Clusters um diese Rechte</translation>
        </message>
        <message>
            <source>&quot;%1&quot; cannot be done from here on this cluster</source>
            <translation>„%1“ geht bei diesem Cluster nicht von hier aus</translation>
        </message>
        <message>
            <source>This runs on %1:</source>
            <translation>Das läuft auf %1:</translation>
        </message>
        <message>
            <source> It started at %1 and was not seen to finish: Quorate first checks whether it was done.</source>
            <translation> Es wurde um %1 begonnen, und sein Ende wurde nicht gesehen: Zuerst wird gefragt, ob es getan ist.</translation>
        </message>
        <message>
            <source>The same was already sent at %1.</source>
            <translation>Dasselbe wurde schon um %1 gesendet.</translation>
        </message>
        <message>
            <source>Cancel the run: that brings %1 back, and with it the majority</source>
            <translation>Brechen Sie den Lauf ab: Das bringt %1 zurück und damit die Mehrheit</translation>
        </message>
        <message>
            <source>Cancel the run: that brings %1 back</source>
            <translation>Brechen Sie den Lauf ab: Das bringt %1 zurück</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is part of a procedure</source>
            <translation>„%1“ ist Teil eines Verfahrens</translation>
        </message>
        <message>
            <source>Make a plan and run it</source>
            <translation>Erstellen Sie einen Plan und führen Sie ihn aus</translation>
        </message>
        <message>
            <source>Another node is being taken out right now</source>
            <translation>Gerade wird ein anderer Knoten herausgenommen</translation>
        </message>
        <message>
            <source>Wait until it is back</source>
            <translation>Warten Sie, bis er zurück ist</translation>
        </message>
        <message>
            <source>This cluster is being changed from here now</source>
            <translation>Dieser Cluster wird gerade von hier aus geändert</translation>
        </message>
        <message>
            <source>Wait until that has ended</source>
            <translation>Warten Sie, bis das beendet ist</translation>
        </message>
        <message>
            <source>%1: done, as was found when Quorate looked again</source>
            <translation>%1: getan, wie sich zeigte, als Quorate noch einmal nachsah</translation>
        </message>
        <message>
            <source>Fix that first, then start again: anything already done is skipped</source>
            <translation>Beheben Sie das zuerst und beginnen Sie dann neu: Was schon erledigt ist, wird ausgelassen</translation>
        </message>
        <message>
            <source>Remove %1 from the cluster</source>
            <translation>%1 aus dem Cluster entfernen</translation>
        </message>
        <message>
            <source>Join %1 to the cluster</source>
            <translation>%1 in den Cluster aufnehmen</translation>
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
            <source>Join %1</source>
            <translation>%1 aufnehmen</translation>
        </message>
        <message>
            <source>Install %1 on %2</source>
            <translation>%1 auf %2 installieren</translation>
        </message>
        <message>
            <source>has no %1</source>
            <translation>hat kein %1</translation>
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
            <source>starts %1 anew</source>
            <translation>startet %1 neu</translation>
        </message>
        <message>
            <source>New instances of %1</source>
            <translation>Neue Instanzen von %1</translation>
        </message>
        <message>
            <source>then its new instances are watched until all are available</source>
            <translation>dann werden seine neuen Instanzen beobachtet, bis alle verfügbar sind</translation>
        </message>
        <message>
            <source>%1 is restarted one node at a time. Anyone using it on that node is cut off and has to reconnect.</source>
            <translation>%1 wird auf einem Knoten nach dem anderen neu gestartet. Wer auf dem Knoten damit arbeitet, wird abgeschnitten und muss sich neu verbinden.</translation>
        </message>
        <message>
            <source>Every instance of %1 is restarted, a few at a time, as the workload specifies. Its users may have to reconnect.</source>
            <translation>Jede Instanz von %1 wird neu gestartet, einige auf einmal, wie es der Workload selbst vorgibt. Seine Benutzer müssen sich vielleicht neu verbinden.</translation>
        </message>
        <message>
            <source>Install an activation file</source>
            <translation>Eine Aktivierungsdatei installieren</translation>
        </message>
        <message>
            <source>Install %1 activation files</source>
            <translation>%1 Aktivierungsdateien installieren</translation>
        </message>
        <message>
            <source>Nobody is cut off. The products take a few minutes to respond after installation; browsers must reload the console.</source>
            <translation>Niemand wird abgeschnitten. Die Produkte brauchen nach dem Installieren einige Minuten, bis sie antworten; Browser müssen die Konsole neu laden.</translation>
        </message>
        <message>
            <source>The newer version stays, so nobody is cut off.</source>
            <translation>Die neuere Version bleibt, niemand wird also abgeschnitten.</translation>
        </message>
        <message>
            <source>%1 stops on %2. Its users there are cut off, and its settings there are deleted.</source>
            <translation>%1 wird auf %2 beendet. Seine Benutzer dort werden getrennt und seine Einstellungen dort gelöscht.</translation>
        </message>
        <message>
            <source> A copy of the file is kept in %1.</source>
            <translation> Eine Kopie der Datei wird in %1 aufbewahrt.</translation>
        </message>
        <message>
            <source>Make the nodes alike</source>
            <translation>Knoten angleichen</translation>
        </message>
        <message>
            <source>Missing activation files are copied from other nodes, and obsolete ones are removed. Nobody is cut off; new products take a few minutes to respond. All nodes will trust what any one trusts: compare the fingerprints first.</source>
            <translation>Fehlende Aktivierungsdateien werden von anderen Knoten kopiert, veraltete entfernt. Niemand wird abgeschnitten; neue Produkte brauchen einige Minuten, bis sie antworten. Wem ein Knoten vertraut, dem vertrauen dann alle: Vergleichen Sie zuerst die Fingerabdrücke.</translation>
        </message>
        <message>
            <source>Change %1 of %2</source>
            <translation>%1 von %2 ändern</translation>
        </message>
        <message>
            <source>The service keeps the old values until it is redeployed.</source>
            <translation>Der Dienst läuft mit den alten Werten weiter, bis er neu ausgerollt wird.</translation>
        </message>
        <message>
            <source>These servers do not replicate; they are one cluster</source>
            <translation>Diese Server replizieren nicht; sie sind ein Cluster</translation>
        </message>
        <message>
            <source>The primary's settings of the Security tab overwrite those of the replicas. Certificates, Security Proxy, Secure Shell and Credential Store are not replicated.</source>
            <translation>Die Einstellungen des Primärservers auf dem Reiter „Security“ überschreiben die der Replikate. Zertifikate, Security Proxy, Secure Shell und Credential Store werden nicht repliziert.</translation>
        </message>
        <message>
            <source>Nobody is cut off; changes on one server no longer reach the others.</source>
            <translation>Niemand wird abgeschnitten; Änderungen auf einem Server erreichen die anderen nicht mehr.</translation>
        </message>
        <message>
            <source>Bring the server back first</source>
            <translation>Bringen Sie zuerst den Server zurück</translation>
        </message>
        <message>
            <source>%1 does not say that it is for the authority of this cluster</source>
            <translation>%1 sagt nicht, dass es für die Zertifizierungsstelle dieses Clusters ist</translation>
        </message>
        <message>
            <source>Type the password, or recreate the practice cluster</source>
            <translation>Geben Sie das Passwort ein oder erstellen Sie den Übungscluster neu</translation>
        </message>
        <message>
            <source>A run of this cluster has not ended, and its lease is kept in the namespace &quot;%1&quot;</source>
            <translation>Ein Lauf dieses Clusters ist noch nicht beendet, und seine Sperre liegt im Namespace „%1“</translation>
        </message>
        <message>
            <source>An act on this cluster is under way, and its lease is kept in the namespace &quot;%1&quot;</source>
            <translation>Eine Aktion an diesem Cluster ist im Gange, und ihre Sperre liegt im Namespace „%1“</translation>
        </message>
        <message>
            <source>Wait until it has ended</source>
            <translation>Warten Sie, bis sie beendet ist</translation>
        </message>
        <message>
            <source>Read-only mode on</source>
            <translation>„Nur lesen“ an</translation>
        </message>
        <message>
            <source>Read-only mode off</source>
            <translation>„Nur lesen“ aus</translation>
        </message>
        <message>
            <source>The environment is %1 (was %2)</source>
            <translation>Die Umgebung ist %1, vorher %2</translation>
        </message>
        <message>
            <source>The cluster's nodes have changed: %1</source>
            <translation>Der Cluster hat andere Knoten als vorher: %1</translation>
        </message>
        <message>
            <source>Accepted the certificate of %1: SHA-256 %2</source>
            <translation>Zertifikat von %1 angenommen: SHA-256 %2</translation>
        </message>
        <message>
            <source>Connected %1</source>
            <translation>%1 verbunden</translation>
        </message>
        <message>
            <source>Connected %1 as %2</source>
            <translation>%1 als %2 verbunden</translation>
        </message>
        <message>
            <source>Removed %1</source>
            <translation>%1 entfernt</translation>
        </message>
        <message>
            <source>This cluster's lease has a fixed location</source>
            <translation>Die Sperre dieses Clusters hat nur einen Ort</translation>
        </message>
        <message>
            <source>There is nothing to choose</source>
            <translation>Es gibt nichts zu wählen</translation>
        </message>
        <message>
            <source>who holds the lease in the namespace &quot;%1&quot; is not known</source>
            <translation>wer die Sperre im Namespace „%1“ hält, ist nicht bekannt</translation>
        </message>
        <message>
            <source>%1 holds the lease in the namespace &quot;%2&quot;, and would not be seen from another one</source>
            <translation>%1 hält die Sperre im Namespace „%2“ und wäre von einem anderen aus nicht zu sehen</translation>
        </message>
        <message>
            <source>Wait until it is given back</source>
            <translation>Warten Sie, bis sie zurückgegeben ist</translation>
        </message>
        <message>
            <source>The maintenance lease is now kept in the namespace %1 (was %2)</source>
            <translation>Die Wartungssperre liegt im Namespace %1, vorher in %2</translation>
        </message>
        <message>
            <source>Withdrew the confirmation of the voters</source>
            <translation>Bestätigung der Stimmberechtigten zurückgezogen</translation>
        </message>
        <message>
            <source>There is no list of voters to confirm: either the cluster reports its voters itself, or it is not responding normally</source>
            <translation>Es gibt keine Liste der Stimmberechtigten zu bestätigen: Entweder meldet der Cluster sie selbst, oder er antwortet nicht normal</translation>
        </message>
        <message>
            <source>Check the cluster's status</source>
            <translation>Prüfen Sie den Status des Clusters</translation>
        </message>
        <message>
            <source>The nodes marked as voters are %1, not %2</source>
            <translation>Als stimmberechtigt gekennzeichnet sind %1, nicht %2</translation>
        </message>
        <message>
            <source>Name exactly these nodes. If etcd has other members, connect with etcd's client certificate instead</source>
            <translation>Nennen Sie genau diese Knoten. Wenn etcd weitere Mitglieder hat, verbinden Sie sich stattdessen mit dem Client-Zertifikat von etcd</translation>
        </message>
        <message>
            <source>the voters were confirmed by %1 on %2, not read from etcd</source>
            <translation>die Stimmberechtigten wurden von %1 am %2 bestätigt und nicht aus etcd gelesen</translation>
        </message>
        <message>
            <source>Confirmed that these are all the voters: %1</source>
            <translation>Bestätigt, dass dies alle Stimmberechtigten sind: %1</translation>
        </message>
        <message>
            <source>The confirmation of the voters is void, because the control-plane nodes changed</source>
            <translation>Die Bestätigung der Stimmberechtigten ist verfallen, weil sich die Control-Plane-Knoten geändert haben</translation>
        </message>
        <message>
            <source>The cluster file lists no nodes</source>
            <translation>Die Clusterdatei nennt keine Knoten</translation>
        </message>
        <message>
            <source>A node shows a different certificate on every request</source>
            <translation>Ein Knoten zeigt bei jeder Frage ein anderes Zertifikat</translation>
        </message>
        <message>
            <source>Check what stands between this computer and the node</source>
            <translation>Prüfen Sie, was zwischen diesem Rechner und dem Knoten steht</translation>
        </message>
        <message>
            <source>connecting to %1</source>
            <translation>Verbinden mit %1</translation>
        </message>
        <message>
            <source>The node names no members of its cluster</source>
            <translation>Der Knoten nennt keine Mitglieder seines Clusters</translation>
        </message>
        <message>
            <source>%1 does not allow password sign-in</source>
            <translation>%1 lässt niemanden mit Benutzername und Passwort hinein</translation>
        </message>
        <message>
            <source>Connect with its kubeconfig again</source>
            <translation>Verbinden Sie sich neu mit seiner kubeconfig</translation>
        </message>
        <message>
            <source>Not said yet</source>
            <translation>Noch nicht angegeben</translation>
        </message>
        <message>
            <source>The keychain has not answered yet</source>
            <translation>Der Schlüsselbund hat noch nicht geantwortet</translation>
        </message>
        <message>
            <source>Unless it does, the password is asked for again</source>
            <translation>Wenn er es nicht tut, wird wieder nach dem Passwort gefragt</translation>
        </message>
        <message>
            <source>%1 clusters are called &quot;%2&quot;: %3</source>
            <translation>%1 Cluster heißen „%2“: %3</translation>
        </message>
        <message>
            <source>Name the one that you mean by its id, the first word of each</source>
            <translation>Nennen Sie den gemeinten mit seiner ID, dem ersten Wort jeder Zeile</translation>
        </message>
        <message>
            <source>%1 gave no answer within %2 s</source>
            <translation>%1 gab innerhalb von %2 s keine Antwort</translation>
        </message>
        <message>
            <source>Check the node and the route to it</source>
            <translation>Prüfen Sie den Knoten und den Weg zu ihm</translation>
        </message>
        <message>
            <source>Nobody is signed in to this cluster</source>
            <translation>Niemand ist bei diesem Cluster angemeldet</translation>
        </message>
        <message>
            <source>Sign in with the user and password of its nodes</source>
            <translation>Melden Sie sich mit Benutzer und Passwort seiner Knoten an</translation>
        </message>
        <message>
            <source>Another cluster answers where this one was</source>
            <translation>Wo dieser Cluster war, antwortet ein anderer</translation>
        </message>
        <message>
            <source>Connect it again: it is kept alongside this one, with its own settings</source>
            <translation>Verbinden Sie ihn neu: Er wird neben diesem geführt, mit eigenen Einstellungen</translation>
        </message>
        <message>
            <source>The CA of the cluster file cannot be read</source>
            <translation>Die Zertifizierungsstelle der Clusterdatei ist nicht lesbar</translation>
        </message>
        <message>
            <source>Give it as PEM text in the field &quot;ca&quot;</source>
            <translation>Geben Sie sie als PEM-Text im Feld „ca“ an</translation>
        </message>
        <message>
            <source>%1 nodes are called &quot;%2&quot;: %3</source>
            <translation>%1 Knoten heißen „%2“: %3</translation>
        </message>
        <message>
            <source>Name the one that you mean by its id</source>
            <translation>Nennen Sie den gemeinten mit seiner ID</translation>
        </message>
        <message>
            <source>nothing was sent</source>
            <translation>nichts wurde gesendet</translation>
        </message>
        <message>
            <source>No answer from %1, so this list is incomplete</source>
            <translation>Keine Antwort von %1, daher ist diese Liste unvollständig</translation>
        </message>
        <message>
            <source>%1/system.yaml: id: must be &quot;%2&quot;, the name of its folder</source>
            <translation>%1/system.yaml: id: muss „%2“ sein, der Name des Ordners</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not an SSH host</source>
            <translation>„%1“ ist kein SSH-Host</translation>
        </message>
        <message>
            <source>Write it as host, user@host or host:port</source>
            <translation>Schreiben Sie ihn als Host, Benutzer@Host oder Host:Port</translation>
        </message>
        <message>
            <source>%1 is listed twice</source>
            <translation>%1 ist doppelt angegeben</translation>
        </message>
        <message>
            <source>List each host once. Hosts that differ only by their port need aliases in your SSH configuration</source>
            <translation>Geben Sie jeden Host einmal an. Hosts, die sich nur im Port unterscheiden, brauchen Aliasse in Ihrer SSH-Konfiguration</translation>
        </message>
        <message>
            <source>No host is listed</source>
            <translation>Es ist kein Host angegeben</translation>
        </message>
        <message>
            <source>List every host of the cluster</source>
            <translation>Geben Sie alle Hosts des Clusters an</translation>
        </message>
        <message>
            <source>%1 contains no certificate</source>
            <translation>%1 enthält kein Zertifikat</translation>
        </message>
        <message>
            <source>Choose a PEM file with the certificate of the CA</source>
            <translation>Wählen Sie eine PEM-Datei mit dem Zertifikat der CA</translation>
        </message>
        <message>
            <source>The system %1 has no secret &quot;%2&quot;</source>
            <translation>Das System %1 hat kein Geheimnis „%2“</translation>
        </message>
        <message>
            <source>Connect without it</source>
            <translation>Verbinden Sie ohne sie</translation>
        </message>
        <message>
            <source>The definition of %1 was tested only against stand-ins, never against the product itself.</source>
            <translation>Die Definition von %1 wurde nur mit Nachbildungen getestet, nie mit dem Produkt selbst.</translation>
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
            <source>There is no system &quot;%1&quot;; the systems are %2</source>
            <translation>Es gibt kein System „%1“; die Systeme sind %2</translation>
        </message>
        <message>
            <source>Your own definition belongs in %1</source>
            <translation>Ihre eigene Definition gehört nach %1</translation>
        </message>
        <message>
            <source>The definition of %1 has not been accepted, so none of its commands were run</source>
            <translation>Die Definition von %1 wurde nicht akzeptiert, daher lief keiner ihrer Befehle</translation>
        </message>
        <message>
            <source>The definition of %1 has changed since it was accepted, so none of its commands were run</source>
            <translation>Die Definition von %1 wurde seit dem Akzeptieren geändert, daher lief keiner ihrer Befehle</translation>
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
            <source>Accepted the %1: %2, SHA-256 %3</source>
            <translation>Angenommen, %1: %2, SHA-256 %3</translation>
        </message>
        <message>
            <source>No longer the %1: %2, SHA-256 %3</source>
            <translation>Nicht mehr, %1: %2, SHA-256 %3</translation>
        </message>
        <message>
            <source>authority of %1</source>
            <translation>Zertifizierungsstelle von %1</translation>
        </message>
        <message>
            <source>publisher of packages for %1</source>
            <translation>Herausgeber von Paketen für %1</translation>
        </message>
        <message>
            <source>%1 as %2</source>
            <translation>%1 als %2</translation>
        </message>
        <message>
            <source>%1 is known here, and this file changes who is trusted: %2</source>
            <translation>%1 ist hier bekannt, und diese Datei vertraut anderen als bisher: %2</translation>
        </message>
        <message>
            <source>Accept them only when whoever runs the cluster confirms the fingerprints</source>
            <translation>Nehmen Sie sie nur an, wenn die Verwaltung des Clusters die Fingerabdrücke bestätigt</translation>
        </message>
        <message>
            <source>There is no procedure &quot;%1&quot;</source>
            <translation>Das Verfahren „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>List the procedures to see their names</source>
            <translation>Listen Sie die Verfahren auf, um ihre Namen zu sehen</translation>
        </message>
        <message>
            <source>No keychain is in use, so there is no key that would last</source>
            <translation>Es wird kein Schlüsselbund verwendet, deshalb gibt es keinen Schlüssel von Dauer</translation>
        </message>
        <message>
            <source>Start where a keychain is, and save the report again</source>
            <translation>Starten Sie dort, wo ein Schlüsselbund ist, und speichern Sie den Bericht noch einmal</translation>
        </message>
        <message>
            <source>The key is made when the first report is saved</source>
            <translation>Der Schlüssel entsteht, wenn der erste Bericht gespeichert wird</translation>
        </message>
        <message>
            <source>Cannot make the folder %1</source>
            <translation>Der Ordner %1 lässt sich nicht anlegen</translation>
        </message>
        <message>
            <source>Choose another folder</source>
            <translation>Wählen Sie einen anderen Ordner</translation>
        </message>
        <message>
            <source>Choose another one, or check your rights</source>
            <translation>Wählen Sie einen anderen oder prüfen Sie Ihre Rechte</translation>
        </message>
        <message>
            <source>Run %1 of this cluster has not ended</source>
            <translation>Lauf %1 dieses Clusters ist noch nicht beendet</translation>
        </message>
        <message>
            <source>Resume it, or cancel it first</source>
            <translation>Setzen Sie ihn fort oder brechen Sie ihn zuerst ab</translation>
        </message>
        <message>
            <source>Warning %1 is not accepted: %2</source>
            <translation>Warnung %1 ist nicht angenommen: %2</translation>
        </message>
        <message>
            <source>Accept it by its name, or solve what it warns of</source>
            <translation>Nehmen Sie sie mit ihrem Namen an oder lösen Sie, wovor sie warnt</translation>
        </message>
        <message>
            <source>This plan cuts users off: %1</source>
            <translation>Dieser Plan schneidet Benutzer ab: %1</translation>
        </message>
        <message>
            <source>Say that you agree to it</source>
            <translation>Geben Sie an, dass Sie zustimmen</translation>
        </message>
        <message>
            <source>%1 is not the file that was planned</source>
            <translation>%1 ist nicht die Datei, die geplant wurde</translation>
        </message>
        <message>
            <source>Bring the planned file back, or make a new plan</source>
            <translation>Bringen Sie die geplante Datei zurück oder erstellen Sie einen neuen Plan</translation>
        </message>
        <message>
            <source>Solve that, then start again; nothing was sent</source>
            <translation>Lösen Sie das und starten Sie dann noch einmal; nichts wurde gesendet</translation>
        </message>
        <message>
            <source>. %1 says that the obligations were restored by hand</source>
            <translation>. %1 sagt, dass alles Vorübergehende von Hand wiederhergestellt wurde</translation>
        </message>
        <message>
            <source>There is no run &quot;%1&quot;</source>
            <translation>Den Lauf „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>List the runs to see their names</source>
            <translation>Listen Sie die Läufe auf, um ihre Namen zu sehen</translation>
        </message>
        <message>
            <source>The journal of run %1 does not show how the run ended</source>
            <translation>Das Journal von Lauf %1 zeigt nicht, wie der Lauf geendet hat</translation>
        </message>
        <message>
            <source>Restore the store from a backup</source>
            <translation>Stellen Sie den Speicher aus einer Sicherung wieder her</translation>
        </message>
        <message>
            <source>Run %1 was given up: %2</source>
            <translation>Lauf %1 wurde aufgegeben: %2</translation>
        </message>
        <message>
            <source>Run %1 has not ended</source>
            <translation>Lauf %1 ist noch nicht beendet</translation>
        </message>
        <message>
            <source>Resume or cancel it: it undoes whatever it left open</source>
            <translation>Setzen Sie ihn fort oder brechen Sie ihn ab: Er nimmt zurück, was er offen hat</translation>
        </message>
        <message>
            <source>Run %1 has left nothing open</source>
            <translation>Lauf %1 hat nichts offen gelassen</translation>
        </message>
        <message>
            <source>%1 says that what run %2 left open was restored by hand: %3</source>
            <translation>%1 sagt, dass von Hand wiederhergestellt wurde, was Lauf %2 offen ließ: %3</translation>
        </message>
        <message>
            <source>This build writes no reports</source>
            <translation>Diese Programmfassung schreibt keine Berichte</translation>
        </message>
        <message>
            <source>it was sent to the run's previous coordinator</source>
            <translation>darum wurde gebeten, wer den Lauf vorher ausführte</translation>
        </message>
        <message>
            <source>it was requested %1 ago</source>
            <translation>darum wurde vor %1 gebeten</translation>
        </message>
        <message>
            <source>it was not possible then</source>
            <translation>es war in dem Moment nicht möglich</translation>
        </message>
        <message>
            <source>the run was at another step by then</source>
            <translation>der Lauf war inzwischen bei einem anderen Schritt</translation>
        </message>
        <message>
            <source>Run %1 cannot be read here, and another program is running it</source>
            <translation>Lauf %1 ist hier nicht lesbar, und ein anderes Programm führt ihn aus</translation>
        </message>
        <message>
            <source>Use that one, or end it first</source>
            <translation>Verwenden Sie jenes oder beenden Sie es zuerst</translation>
        </message>
        <message>
            <source>continued outside the maintenance window</source>
            <translation>außerhalb des Wartungsfensters fortgesetzt</translation>
        </message>
        <message>
            <source>asked to pause</source>
            <translation>um Anhalten gebeten</translation>
        </message>
        <message>
            <source>the step is tried again</source>
            <translation>der Schritt wird noch einmal versucht</translation>
        </message>
        <message>
            <source>the step was skipped</source>
            <translation>der Schritt wurde übersprungen</translation>
        </message>
        <message>
            <source>the step was confirmed as done</source>
            <translation>der Schritt wurde als erledigt bestätigt</translation>
        </message>
        <message>
            <source>the step was reported as not done</source>
            <translation>der Schritt wurde als nicht erledigt angegeben</translation>
        </message>
        <message>
            <source>%1 (run %2): %3</source>
            <translation>%1 (Lauf %2): %3</translation>
        </message>
        <message>
            <source>Run %1 is being released</source>
            <translation>Lauf %1 wird gerade abgegeben</translation>
        </message>
        <message>
            <source>Ask again in a moment</source>
            <translation>Fragen Sie gleich noch einmal</translation>
        </message>
        <message>
            <source>Run %1 has ended: %2</source>
            <translation>Lauf %1 ist beendet: %2</translation>
        </message>
        <message>
            <source>%1 has ended (run %2). %3</source>
            <translation>%1 ist beendet (Lauf %2). %3</translation>
        </message>
        <message>
            <source>%1 was started (run %2)</source>
            <translation>%1 wurde gestartet (Lauf %2)</translation>
        </message>
        <message>
            <source>Cannot write %1, which keeps other programs off the run</source>
            <translation>%1 lässt sich nicht schreiben; diese Datei hält andere Programme vom Lauf fern</translation>
        </message>
        <message>
            <source>Make room on the disk, and check the rights of the folder</source>
            <translation>Schaffen Sie Platz auf der Platte und prüfen Sie die Rechte des Ordners</translation>
        </message>
        <message>
            <source>Another program drives run %1</source>
            <translation>Ein anderes Programm steuert Lauf %1</translation>
        </message>
        <message>
            <source>Run %1 is at another step by now</source>
            <translation>Lauf %1 ist inzwischen bei einem anderen Schritt</translation>
        </message>
        <message>
            <source>Look at the run again</source>
            <translation>Sehen Sie sich den Lauf noch einmal an</translation>
        </message>
        <message>
            <source>Run %1 is not waiting for a person here</source>
            <translation>Lauf %1 wartet hier nicht auf eine Person</translation>
        </message>
        <message>
            <source>Run %1 pauses: its cluster is read-only now</source>
            <translation>Lauf %1 hält an: Sein Cluster wird jetzt nur gelesen</translation>
        </message>
        <message>
            <source>the run was being released</source>
            <translation>der Lauf wurde gerade abgegeben</translation>
        </message>
        <message>
            <source>Run %1: &quot;%2&quot;, asked by %3, was not carried out: %4</source>
            <translation>Lauf %1: „%2“, von %3 erbeten, wurde nicht ausgeführt: %4</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not possible now</source>
            <translation>„%1“ ist jetzt nicht möglich</translation>
        </message>
        <message>
            <source>Look at the run again: what is possible depends on where it stands</source>
            <translation>Sehen Sie sich den Lauf noch einmal an: Was möglich ist, hängt davon ab, wo er steht</translation>
        </message>
        <message>
            <source>%1, home %2</source>
            <translation>%1, Ordner %2</translation>
        </message>
        <message>
            <source>This run was started already</source>
            <translation>Dieser Lauf wurde schon gestartet</translation>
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
            <source>This run has ended: %1</source>
            <translation>Dieser Lauf ist beendet: %1</translation>
        </message>
        <message>
            <source>This run cannot be resumed</source>
            <translation>Dieser Lauf lässt sich nicht fortsetzen</translation>
        </message>
        <message>
            <source>the journal of run %1</source>
            <translation>das Journal von Lauf %1</translation>
        </message>
        <message>
            <source>There is no cluster &quot;%1&quot; here</source>
            <translation>Den Cluster „%1“ gibt es hier nicht</translation>
        </message>
        <message>
            <source>Connect it first</source>
            <translation>Verbinden Sie ihn zuerst</translation>
        </message>
        <message>
            <source>%1: the id &quot;%2&quot; is taken already</source>
            <translation>%1: Die ID „%2“ ist schon vergeben</translation>
        </message>
        <message>
            <source>Give the copy an id of its own</source>
            <translation>Geben Sie der Kopie eine eigene ID</translation>
        </message>
        <message>
            <source>Several files, a checksum, a keyring and a package version apply only to hosts over SSH</source>
            <translation>Mehrere Dateien, Prüfsumme, Schlüsseldatei und Paketversion gelten nur für Hosts über SSH</translation>
        </message>
        <message>
            <source>Choose a cluster of that kind, or give only the signed package file</source>
            <translation>Wählen Sie einen solchen Cluster, oder geben Sie nur die signierte Paketdatei an</translation>
        </message>
        <message>
            <source>Put %1 on %2 nodes</source>
            <translation>%1 auf %2 Knoten bringen</translation>
        </message>
        <message>
            <source>%1: begun (SHA-256 %2)</source>
            <translation>%1: begonnen (SHA-256 %2)</translation>
        </message>
        <message>
            <source>: done</source>
            <translation>: erledigt</translation>
        </message>
        <message>
            <source>The file name %1 contains no version</source>
            <translation>Der Dateiname %1 enthält keine Version</translation>
        </message>
        <message>
            <source>%1 is not named like a package of %2</source>
            <translation>%1 ist nicht wie ein Paket von %2 benannt</translation>
        </message>
        <message>
            <source>Check that this is the right file. If it is, specify the package version</source>
            <translation>Prüfen Sie, ob es die richtige Datei ist. Wenn ja, geben Sie die Paketversion an</translation>
        </message>
        <message>
            <source>the vendor's check on each node</source>
            <translation>die Prüfung des Herstellers auf jedem Knoten</translation>
        </message>
        <message>
            <source>%1 has not been verified</source>
            <translation>%1 wurde nicht verifiziert</translation>
        </message>
        <message>
            <source>Specify the SHA-256 that the vendor publishes, or put the signature (.asc, .sig or .p7s) next to the file and specify the vendor's keyring</source>
            <translation>Geben Sie die SHA-256-Prüfsumme des Herstellers an, oder legen Sie die Signatur (.asc, .sig oder .p7s) neben die Datei und geben Sie die Schlüsseldatei des Herstellers an</translation>
        </message>
    </context>
    <context>
        <name>core/simulate</name>
        <message>
            <source>Lowest margin %1</source>
            <translation>Kleinster Spielraum %1</translation>
        </message>
        <message>
            <source> outside the planned outage</source>
            <translation> außerhalb der geplanten Ausfallzeit</translation>
        </message>
        <message>
            <source>The margin is not simulated while the product upgrades its nodes by itself</source>
            <translation>Der Spielraum wird nicht simuliert, solange das Produkt seine Knoten selbst aktualisiert</translation>
        </message>
        <message>
            <source> while a node is out</source>
            <translation> während ein Knoten fehlt</translation>
        </message>
        <message>
            <source>%1 runs with faults: %2 violations. %3.</source>
            <translation>%1 Läufe mit Störungen: %2 Verstöße. %3.</translation>
        </message>
    </context>
    <context>
        <name>core/ssh</name>
        <message>
            <source>%1 did not respond within %2</source>
            <translation>%1 hat nicht innerhalb von %2 geantwortet</translation>
        </message>
        <message>
            <source>The program ssh cannot be started</source>
            <translation>Das Programm ssh lässt sich nicht starten</translation>
        </message>
        <message>
            <source>Install the OpenSSH client</source>
            <translation>Installieren Sie den OpenSSH-Client</translation>
        </message>
        <message>
            <source>Password for sudo on %1:</source>
            <translation>Passwort für sudo auf %1:</translation>
        </message>
        <message>
            <source>The SSH connection to %1 was lost</source>
            <translation>Die SSH-Verbindung zu %1 wurde unterbrochen</translation>
        </message>
        <message>
            <source>The host key of %1 has changed; it is now %2</source>
            <translation>Der Hostschlüssel von %1 hat sich geändert; er lautet jetzt %2</translation>
        </message>
        <message>
            <source>Compare it with the key on the host's own console. Only if they match, remove the old entry (%1)</source>
            <translation>Vergleichen Sie ihn mit dem Schlüssel auf der Konsole des Hosts. Entfernen Sie den alten Eintrag (%1) nur, wenn beide übereinstimmen</translation>
        </message>
        <message>
            <source>The host key of %1 is not trusted</source>
            <translation>Der Hostschlüssel von %1 ist nicht vertrauenswürdig</translation>
        </message>
        <message>
            <source>Verify its fingerprint, and add it to your known hosts</source>
            <translation>Verifizieren Sie seinen Fingerabdruck, und nehmen Sie ihn in Ihre bekannten Hosts auf</translation>
        </message>
        <message>
            <source>%1 denied the SSH login: %2</source>
            <translation>%1 hat die SSH-Anmeldung verweigert: %2</translation>
        </message>
        <message>
            <source>Check the user name and the key; logging in with ssh must work</source>
            <translation>Prüfen Sie Benutzername und Schlüssel; die Anmeldung mit ssh muss funktionieren</translation>
        </message>
        <message>
            <source>Cannot connect to %1: %2</source>
            <translation>Keine Verbindung zu %1: %2</translation>
        </message>
        <message>
            <source>Check the host name and the route; logging in with ssh must work</source>
            <translation>Prüfen Sie Hostname und Route; die Anmeldung mit ssh muss funktionieren</translation>
        </message>
        <message>
            <source>ssh cannot use its configuration: %1</source>
            <translation>ssh kann seine Konfiguration nicht verwenden: %1</translation>
        </message>
        <message>
            <source>Correct that file</source>
            <translation>Korrigieren Sie diese Datei</translation>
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
            <source>Turn off requiretty for this user in sudoers, or log in as root</source>
            <translation>Schalten Sie requiretty für diesen Benutzer in sudoers ab, oder melden Sie sich als root an</translation>
        </message>
        <message>
            <source>Allow this user to run sh with sudo, or log in as root</source>
            <translation>Erlauben Sie diesem Benutzer, sh mit sudo auszuführen, oder melden Sie sich als root an</translation>
        </message>
        <message>
            <source>A command on %1 printed too much</source>
            <translation>Ein Befehl auf %1 hat zu viel ausgegeben</translation>
        </message>
        <message>
            <source>Limit its output in the system definition</source>
            <translation>Begrenzen Sie seine Ausgabe in der Systemdefinition</translation>
        </message>
        <message>
            <source>Check the folder and the free space on this computer</source>
            <translation>Prüfen Sie den Ordner und den freien Platz auf diesem Computer</translation>
        </message>
        <message>
            <source>The download failed: %1</source>
            <translation>Das Herunterladen ist fehlgeschlagen: %1</translation>
        </message>
        <message>
            <source>Check the file on the host, then try again</source>
            <translation>Prüfen Sie die Datei auf dem Host, und versuchen Sie es dann erneut</translation>
        </message>
    </context>
    <context>
        <name>core/store</name>
        <message>
            <source>The activity log was changed: entry %1 does not follow from the one before</source>
            <translation>Das Aktivitätsprotokoll wurde geändert: Eintrag %1 folgt nicht aus dem davor</translation>
        </message>
        <message>
            <source>Compare it with a backup of %1</source>
            <translation>Vergleichen Sie es mit einer Sicherung von %1</translation>
        </message>
        <message>
            <source>Cannot open the store %1: %2</source>
            <translation>Der Speicher %1 lässt sich nicht öffnen: %2</translation>
        </message>
        <message>
            <source>Check that the folder exists and can be written, or choose another one with --home</source>
            <translation>Prüfen Sie, ob der Ordner existiert und beschreibbar ist, oder wählen Sie mit --home einen anderen</translation>
        </message>
        <message>
            <source>its rights cannot be limited to its owner</source>
            <translation>seine Rechte lassen sich nicht auf den Besitzer beschränken</translation>
        </message>
        <message>
            <source>Qt's SQLite driver is not installed</source>
            <translation>Der SQLite-Treiber von Qt ist nicht installiert</translation>
        </message>
        <message>
            <source>opening the store</source>
            <translation>Öffnen des Speichers</translation>
        </message>
        <message>
            <source>The store %1 was deleted or moved away</source>
            <translation>Der Speicher %1 wurde gelöscht oder verschoben</translation>
        </message>
        <message>
            <source>Put the folder back where it was</source>
            <translation>Legen Sie den Ordner zurück, wo er war</translation>
        </message>
        <message>
            <source>%1 is a database of another program</source>
            <translation>%1 ist eine Datenbank eines anderen Programms</translation>
        </message>
        <message>
            <source>Choose another folder with --home</source>
            <translation>Wählen Sie mit --home einen anderen Ordner</translation>
        </message>
        <message>
            <source>The store %1 has a nonexistent schema (%2)</source>
            <translation>Der Speicher %1 nennt ein Schema, das es nie gab (%2)</translation>
        </message>
        <message>
            <source>Restore it from a backup, or use another folder with --home</source>
            <translation>Stellen Sie ihn aus einer Sicherung wieder her oder verwenden Sie mit --home einen anderen Ordner</translation>
        </message>
        <message>
            <source>The store %1 was written by a newer Quorate (schema %2, this one knows %3)</source>
            <translation>Der Speicher %1 wurde von einem neueren Quorate geschrieben (Schema %2, dieses kennt %3)</translation>
        </message>
        <message>
            <source>Use that version, or another folder with --home</source>
            <translation>Verwenden Sie jene Version oder mit --home einen anderen Ordner</translation>
        </message>
        <message>
            <source>The stored cluster %1 cannot be read: %2</source>
            <translation>Der gespeicherte Cluster %1 ist nicht lesbar: %2</translation>
        </message>
        <message>
            <source>Restore the store from a backup, or choose another folder with --home</source>
            <translation>Stellen Sie den Speicher aus einer Sicherung wieder her oder wählen Sie mit --home einen anderen Ordner</translation>
        </message>
        <message>
            <source>Another program has removed the cluster %1</source>
            <translation>Ein anderes Programm hat den Cluster %1 entfernt</translation>
        </message>
        <message>
            <source>There is no run &quot;%1&quot; in this store</source>
            <translation>Den Lauf „%1“ gibt es in diesem Speicher nicht</translation>
        </message>
        <message>
            <source>The journal of run %1 ends at record %2 and cannot be continued with record %3</source>
            <translation>Das Journal von Lauf %1 endet bei Eintrag %2 und kann nicht mit Eintrag %3 fortgesetzt werden</translation>
        </message>
        <message>
            <source>Another program has carried this run on; open it again</source>
            <translation>Ein anderes Programm hat diesen Lauf weitergeführt; öffnen Sie ihn neu</translation>
        </message>
        <message>
            <source>Another run of this cluster has not ended</source>
            <translation>Ein anderer Lauf dieses Clusters ist noch nicht beendet</translation>
        </message>
        <message>
            <source>writing the journal of run %1</source>
            <translation>Schreiben des Journals von Lauf %1</translation>
        </message>
        <message>
            <source>Record %1 of the journal of run %2 cannot be read</source>
            <translation>Eintrag %1 des Journals von Lauf %2 ist nicht lesbar</translation>
        </message>
        <message>
            <source>Another program holds the store %1</source>
            <translation>Ein anderes Programm hält den Speicher %1</translation>
        </message>
        <message>
            <source>End the other program, or try again in a moment</source>
            <translation>Beenden Sie das andere Programm oder versuchen Sie es gleich noch einmal</translation>
        </message>
        <message>
            <source>The database %1 denies access: %2</source>
            <translation>Die Datenbank %1 verweigert den Zugriff: %2</translation>
        </message>
        <message>
            <source>The disk of the store %1 is full</source>
            <translation>Die Platte des Speichers %1 ist voll</translation>
        </message>
        <message>
            <source>Free some space</source>
            <translation>Schaffen Sie Platz</translation>
        </message>
        <message>
            <source>The store %1 is damaged (%2)</source>
            <translation>Der Speicher %1 ist beschädigt (%2)</translation>
        </message>
        <message>
            <source>Restore the file from a backup. Without a backup, rename it and connect your clusters again; their history stays in the renamed file</source>
            <translation>Stellen Sie die Datei aus einer Sicherung wieder her. Ohne Sicherung benennen Sie sie um und verbinden Ihre Cluster erneut; deren Verlauf bleibt in der umbenannten Datei</translation>
        </message>
        <message>
            <source>The store %1 failed: %2</source>
            <translation>Der Speicher %1 ist fehlgeschlagen: %2</translation>
        </message>
        <message>
            <source>Check the disk and the rights of the folder</source>
            <translation>Prüfen Sie die Platte und die Rechte des Ordners</translation>
        </message>
        <message>
            <source>Cannot open the usage data in %1: %2</source>
            <translation>Die Nutzungsdaten in %1 lassen sich nicht öffnen: %2</translation>
        </message>
        <message>
            <source>it names no database</source>
            <translation>sie nennt keine Datenbank</translation>
        </message>
        <message>
            <source>A password in an address can be seen by others</source>
            <translation>Ein Passwort in einer Adresse können andere sehen</translation>
        </message>
        <message>
            <source>Leave it out and put it into ~/.pgpass or PGPASSWORD</source>
            <translation>Lassen Sie es weg und schreiben Sie es in ~/.pgpass oder PGPASSWORD</translation>
        </message>
        <message>
            <source>Check the address, and that the server lets you in</source>
            <translation>Prüfen Sie die Adresse und ob der Server Sie einlässt</translation>
        </message>
        <message>
            <source>Check the folder, or choose another one with --home</source>
            <translation>Prüfen Sie den Ordner oder wählen Sie mit --home einen anderen</translation>
        </message>
        <message>
            <source>Qt's driver for it is not installed</source>
            <translation>Der Treiber von Qt dafür ist nicht installiert</translation>
        </message>
        <message>
            <source>Install libqt6sql6-psql or libqt6sql6-sqlite</source>
            <translation>Installieren Sie libqt6sql6-psql oder libqt6sql6-sqlite</translation>
        </message>
        <message>
            <source>The usage data were written by a newer Quorate</source>
            <translation>Die Nutzungsdaten wurden von einem neueren Quorate geschrieben</translation>
        </message>
        <message>
            <source>Use that version</source>
            <translation>Verwenden Sie jene Version</translation>
        </message>
        <message>
            <source>The usage data of day %1 are damaged</source>
            <translation>Die Nutzungsdaten vom Tag %1 sind beschädigt</translation>
        </message>
        <message>
            <source>Restore them from a backup</source>
            <translation>Stellen Sie sie aus einer Sicherung wieder her</translation>
        </message>
        <message>
            <source>Rows that repeat another row exactly were not counted again: %1</source>
            <translation>Zeilen, die eine andere Zeile genau wiederholen, wurden nicht erneut gezählt: %1</translation>
        </message>
        <message>
            <source>The file has no usage that could be read</source>
            <translation>Die Datei enthält keine lesbare Nutzung</translation>
        </message>
        <message>
            <source>Sessions have at most %1 attributes</source>
            <translation>Sitzungen haben höchstens %1 Merkmale</translation>
        </message>
        <message>
            <source>Leave a --column out</source>
            <translation>Lassen Sie ein --column weg</translation>
        </message>
        <message>
            <source>The usage data are damaged</source>
            <translation>Die Nutzungsdaten sind beschädigt</translation>
        </message>
    </context>
    <context>
        <name>core/system</name>
        <message>
            <source>&quot;%1&quot; must be HOST:PORT</source>
            <translation>„%1“ muss HOST:PORT sein</translation>
        </message>
        <message>
            <source>the name &quot;%1&quot; must match %2</source>
            <translation>der Name „%1“ muss zu %2 passen</translation>
        </message>
        <message>
            <source>needs SSH, but ssh.shell is none</source>
            <translation>braucht SSH, aber ssh.shell ist none</translation>
        </message>
        <message>
            <source>a url that starts with / needs the field https</source>
            <translation>eine url, die mit / beginnt, benötigt das Feld https</translation>
        </message>
        <message>
            <source>only the requests of an action can save a file</source>
            <translation>nur die Anfragen einer Aktion können eine Datei speichern</translation>
        </message>
        <message>
            <source>the answer of a poll cannot be a poll</source>
            <translation>die Antwort einer Abfrage kann selbst keine Abfrage sein</translation>
        </message>
        <message>
            <source>the secret &quot;%1&quot; can only be sent in a request whose url starts with /</source>
            <translation>das Geheimnis „%1“ kann nur in einer Anfrage gesendet werden, deren url mit / beginnt</translation>
        </message>
        <message>
            <source>give either run or request, not both</source>
            <translation>geben Sie entweder run oder request an, nicht beides</translation>
        </message>
        <message>
            <source>must be a user name</source>
            <translation>muss ein Benutzername sein</translation>
        </message>
        <message>
            <source>needs ssh.shell to be sh</source>
            <translation>verlangt, dass ssh.shell sh ist</translation>
        </message>
        <message>
            <source>must be a port number or a variable</source>
            <translation>muss eine Portnummer oder eine Variable sein</translation>
        </message>
        <message>
            <source>each needs a url that starts with /, and takes neither node nor jq</source>
            <translation>jede benötigt eine url, die mit / beginnt, und erlaubt weder node noch jq</translation>
        </message>
        <message>
            <source>must list statuses from 300 to 499</source>
            <translation>muss Statuscodes von 300 bis 499 aufzählen</translation>
        </message>
        <message>
            <source>missing; give run or request</source>
            <translation>fehlt; geben Sie run oder request an</translation>
        </message>
        <message>
            <source>must have the form https://$address:PORT/PATH</source>
            <translation>muss die Form https://$address:PORT/PATH haben</translation>
        </message>
        <message>
            <source>each needs a url that starts with /, because of the key</source>
            <translation>jede benötigt wegen des Schlüssels eine url, die mit / beginnt</translation>
        </message>
        <message>
            <source>give either requests or instructions</source>
            <translation>geben Sie entweder requests oder instructions an</translation>
        </message>
        <message>
            <source>needs https or tls-endpoints</source>
            <translation>benötigt https oder tls-endpoints</translation>
        </message>
        <message>
            <source>needs the field https, and cannot have a default</source>
            <translation>benötigt das Feld https und darf keinen Standardwert haben</translation>
        </message>
        <message>
            <source>looks like a secret, but settings are stored in plain text; read secrets from a file on the node</source>
            <translation>sieht nach einem Geheimnis aus, aber Einstellungen werden im Klartext gespeichert; lesen Sie Geheimnisse aus einer Datei auf dem Knoten</translation>
        </message>
        <message>
            <source>needs SSH, but ssh.on-demand is true</source>
            <translation>benötigt SSH, aber ssh.on-demand ist true</translation>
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
            <source>may be given only once</source>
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
            <source>must be 1 s to 24 h</source>
            <translation>muss zwischen 1 s und 24 h liegen</translation>
        </message>
        <message>
            <source>missing; give run, request or check</source>
            <translation>fehlt; geben Sie run, request oder check an</translation>
        </message>
        <message>
            <source>must be a command, in a health gate of a system with ssh.hold</source>
            <translation>muss ein Befehl sein, in einer Zustandsprüfung eines Systems mit ssh.hold</translation>
        </message>
        <message>
            <source>must be a command, because the action is one</source>
            <translation>muss ein Befehl sein, weil die Aktion einer ist</translation>
        </message>
        <message>
            <source>must be true for an action that restarts something</source>
            <translation>muss bei einer Aktion, die etwas neu startet, true sein</translation>
        </message>
        <message>
            <source>cannot be service together with observe, which does not report restarts</source>
            <translation>darf zusammen mit observe nicht service sein, weil dabei keine Neustarts gemeldet werden</translation>
        </message>
        <message>
            <source>must be a plain file name, in an action that runs in a shell</source>
            <translation>muss ein einfacher Dateiname sein, in einer Aktion, die in einer Shell läuft</translation>
        </message>
        <message>
            <source>%1: system: must be &quot;%2&quot;, the id of its definition</source>
            <translation>%1: system: muss „%2“ sein, die ID der Definition</translation>
        </message>
        <message>
            <source>&quot;%1&quot; cannot be the id of a system</source>
            <translation>„%1“ kann nicht die ID eines Systems sein</translation>
        </message>
        <message>
            <source>Use small letters, digits and dashes, starting with a letter; mss, cm and generic are reserved</source>
            <translation>Verwenden Sie Kleinbuchstaben, Ziffern und Bindestriche, mit einem Buchstaben am Anfang; mss, cm und generic sind reserviert</translation>
        </message>
        <message>
            <source>%1 already exists</source>
            <translation>%1 existiert bereits</translation>
        </message>
        <message>
            <source>Edit it, or choose another id</source>
            <translation>Bearbeiten Sie den Ordner, oder wählen Sie eine andere ID</translation>
        </message>
        <message>
            <source>The jq program of the system definition failed: %1</source>
            <translation>Das jq-Programm der Systemdefinition ist fehlgeschlagen: %1</translation>
        </message>
        <message>
            <source>it did not finish within %1</source>
            <translation>es wurde nicht innerhalb von %1 fertig</translation>
        </message>
        <message>
            <source>%1/system.yaml:%2:1: poll.jq: %3</source>
            <translation>%1/system.yaml:%2:1: poll.jq: %3</translation>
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
            <translation>ihm ging der Speicher aus, oder es ist abgestürzt</translation>
        </message>
        <message>
            <source>quorate-helper is missing beside the program; reinstall Quorate</source>
            <translation>quorate-helper fehlt neben dem Programm; installieren Sie Quorate neu</translation>
        </message>
        <message>
            <source>its output is too large</source>
            <translation>seine Ausgabe ist zu groß</translation>
        </message>
        <message>
            <source>must give a text for each name, and names must match %1</source>
            <translation>muss für jeden Namen einen Text angeben, und Namen müssen %1 entsprechen</translation>
        </message>
        <message>
            <source>cannot be combined with poll</source>
            <translation>kann nicht mit poll kombiniert werden</translation>
        </message>
        <message>
            <source>must start with /, http://, https:// or a variable, and contain no spaces</source>
            <translation>muss mit /, http://, https:// oder einer Variablen beginnen und darf keine Leerzeichen enthalten</translation>
        </message>
        <message>
            <source>repeats the request, so it needs GET or HEAD and no expect</source>
            <translation>wiederholt die Anfrage und benötigt daher GET oder HEAD und kein expect</translation>
        </message>
        <message>
            <source>needs until</source>
            <translation>benötigt until</translation>
        </message>
        <message>
            <source>needs save</source>
            <translation>benötigt save</translation>
        </message>
        <message>
            <source>must be a plain file name, in a request without until or pages</source>
            <translation>muss ein einfacher Dateiname sein, in einer Anfrage ohne until oder pages</translation>
        </message>
        <message>
            <source>give either request or a list of requests</source>
            <translation>geben Sie entweder request oder eine Liste requests an</translation>
        </message>
        <message>
            <source>The setting &quot;%1&quot; is a secret</source>
            <translation>Die Einstellung „%1“ ist ein Geheimnis</translation>
        </message>
        <message>
            <source>Enter it as a secret, so that it goes to the keychain</source>
            <translation>Geben Sie sie als Geheimnis ein, damit sie im Schlüsselbund gespeichert wird</translation>
        </message>
        <message>
            <source>The system %1 has no setting &quot;%2&quot;</source>
            <translation>Das System %1 hat keine Einstellung „%2“</translation>
        </message>
        <message>
            <source>Its settings are %1</source>
            <translation>Seine Einstellungen sind %1</translation>
        </message>
        <message>
            <source>The setting &quot;%1&quot; is longer than %2 characters</source>
            <translation>Die Einstellung „%1“ ist länger als %2 Zeichen</translation>
        </message>
    </context>
    <context>
        <name>app/quoratectl</name>
        <message>
            <source>There is no option %1</source>
            <translation>Die Option %1 gibt es nicht</translation>
        </message>
        <message>
            <source>%1 needs %2</source>
            <translation>%1 braucht %2</translation>
        </message>
        <message>
            <source>%1 takes no value</source>
            <translation>%1 nimmt keinen Wert</translation>
        </message>
        <message>
            <source>See quoratectl --help</source>
            <translation>Siehe quoratectl --help</translation>
        </message>
        <message>
            <source>the cluster: a cluster file, or one that was connected before</source>
            <translation>der Cluster: eine Clusterdatei oder einer, der schon verbunden war</translation>
        </message>
        <message>
            <source>folder for store, backups and your own procedures (default: the user's data folder)</source>
            <translation>Ordner für Speicher, Sicherungen und eigene Verfahren (Vorgabe: der Datenordner des Benutzers)</translation>
        </message>
        <message>
            <source>print JSON (docs/guide/command-line.md)</source>
            <translation>JSON ausgeben (docs/guide/command-line.md)</translation>
        </message>
        <message>
            <source>no colours, also on a terminal</source>
            <translation>keine Farben, auch nicht im Terminal</translation>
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
            <source>who signs in to the nodes</source>
            <translation>wer sich bei den Knoten anmeldet</translation>
        </message>
        <message>
            <source>read the password from standard input, up to its first line end</source>
            <translation>das Passwort von der Standardeingabe lesen, bis zum ersten Zeilenende</translation>
        </message>
        <message>
            <source>trust this certificate from now on (may be repeated)</source>
            <translation>diesem Zertifikat ab jetzt vertrauen (auch mehrmals)</translation>
        </message>
        <message>
            <source>where the maintenance lease is kept (default: the context's namespace, or as it was)</source>
            <translation>wo die Wartungssperre liegt (Vorgabe: der Namespace des Kontexts, oder wie bisher)</translation>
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
            <source>%1 would be overwritten by its own output</source>
            <translation>%1 würde von dem überschrieben, was daraus entsteht</translation>
        </message>
        <message>
            <source>Give another name after %1</source>
            <translation>Geben Sie nach %1 einen anderen Namen an</translation>
        </message>
        <message>
            <source>%1 would be written twice</source>
            <translation>%1 würde zweimal geschrieben</translation>
        </message>
        <message>
            <source>There is no command &quot;%1&quot;</source>
            <translation>Den Befehl „%1“ gibt es nicht</translation>
        </message>
        <message>
            <source>%1 has no option %2</source>
            <translation>%1 hat keine Option %2</translation>
        </message>
        <message>
            <source>%1 takes no more arguments</source>
            <translation>%1 nimmt keine weiteren Wörter</translation>
        </message>
        <message>
            <source>write it to this file; &quot;-&quot; is standard output</source>
            <translation>in diese Datei schreiben; „-“ ist die Standardausgabe</translation>
        </message>
        <message>
            <source>quoratectl: see clustered appliances as their nodes do, and upgrade them without losing quorum.

quoratectl [OPTIONS] COMMAND …

Commands
</source>
            <translation>quoratectl: Appliances im Cluster sehen, wie ihre Knoten es tun, und sie aktualisieren, ohne das Quorum zu verlieren.

quoratectl [OPTIONEN] BEFEHL …

Befehle
</translation>
        </message>
        <message>
            <source>
Options of every command
</source>
            <translation>
Optionen jedes Befehls
</translation>
        </message>
        <message>
            <source>
Exit codes: 0 done, 1 refused or failed, 2 wrong usage, 3 could not tell.
Of status: 0 quorate, 1 at risk, 2 lost, 3 unknown, also when it cannot be asked.
quoratectl COMMAND --help shows the options of a command.
</source>
            <translation>
Exit-Codes: 0 erledigt, 1 abgelehnt oder fehlgeschlagen, 2 falsch aufgerufen, 3 nicht feststellbar.
Bei status: 0 beschlussfähig, 1 gefährdet, 2 verloren, 3 unbekannt, auch wenn er sich nicht fragen lässt.
quoratectl BEFEHL --help zeigt die Optionen eines Befehls.
</translation>
        </message>
        <message>
            <source>quoratectl %1 %2
%3
</source>
            <translation>quoratectl %1 %2
%3
</translation>
        </message>
        <message>
            <source>Options of every command: quoratectl --help
</source>
            <translation>Optionen jedes Befehls: quoratectl --help
</translation>
        </message>
        <message>
            <source>quoratectl: Not everything could be written to standard output: %1</source>
            <translation>quoratectl: Nicht alles ließ sich auf die Standardausgabe schreiben: %1</translation>
        </message>
        <message>
            <source>No cluster was connected yet</source>
            <translation>Noch wurde kein Cluster verbunden</translation>
        </message>
        <message>
            <source>Several clusters are known</source>
            <translation>Mehrere Cluster sind bekannt</translation>
        </message>
        <message>
            <source>Name one with --cluster FILE, ID or NAME</source>
            <translation>Nennen Sie einen mit --cluster DATEI, ID oder NAME</translation>
        </message>
        <message>
            <source>connect needs FILE or ADDRESS, or %1</source>
            <translation>connect braucht DATEI oder ADRESSE, oder %1</translation>
        </message>
        <message>
            <source>There is no cluster file %1</source>
            <translation>Die Clusterdatei %1 gibt es nicht</translation>
        </message>
        <message>
            <source>Cannot read the password from standard input</source>
            <translation>Das Passwort ist nicht von der Standardeingabe lesbar</translation>
        </message>
        <message>
            <source>Standard input holds no password</source>
            <translation>Die Standardeingabe enthält kein Passwort</translation>
        </message>
        <message>
            <source>Write it there, followed by a newline</source>
            <translation>Schreiben Sie es dorthin, mit einem Zeilenende</translation>
        </message>
        <message>
            <source>quoratectl: connected, but </source>
            <translation>quoratectl: verbunden, aber </translation>
        </message>
        <message>
            <source>The certificate is not known</source>
            <translation>Das Zertifikat ist nicht bekannt</translation>
        </message>
        <message>
            <source>There is no password for this cluster</source>
            <translation>Für diesen Cluster gibt es kein Passwort</translation>
        </message>
        <message>
            <source>Give it with --user NAME --password-stdin</source>
            <translation>Geben Sie es mit --user NAME --password-stdin an</translation>
        </message>
        <message>
            <source>The file now names a different %1:</source>
            <translation>Die Datei nennt einen anderen Eintrag als bisher, %1:</translation>
        </message>
        <message>
            <source>%1 shows a certificate that nobody has accepted:</source>
            <translation>%1 zeigt ein Zertifikat, das niemand angenommen hat:</translation>
        </message>
        <message>
            <source>  valid    %1 to %2</source>
            <translation>  gültig   %1 bis %2</translation>
        </message>
        <message>
            <source>To accept it, repeat with --accept-certificate SHA256.</source>
            <translation>Um es anzunehmen, wiederholen Sie es mit --accept-certificate SHA256.</translation>
        </message>
        <message>
            <source>Compare it with what the node itself shows, then repeat with --accept-certificate SHA256.</source>
            <translation>Vergleichen Sie es mit dem, was der Knoten selbst zeigt, und wiederholen Sie es dann mit --accept-certificate SHA256.</translation>
        </message>
        <message>
            <source>%1 goes with %2</source>
            <translation>%1 gehört zu %2</translation>
        </message>
        <message>
            <source>For a connected cluster, change the namespace with quoratectl cluster lease-namespace NAME</source>
            <translation>Bei einem verbundenen Cluster ändert quoratectl cluster lease-namespace NAME den Namespace</translation>
        </message>
        <message>
            <source>No value was given for &quot;%1&quot;; give one with --secret ID=FILE</source>
            <translation>Für „%1“ wurde kein Wert angegeben; geben Sie ihn mit --secret ID=FILE an</translation>
        </message>
        <message>
            <source>The host key of %1 is not known; it is %2</source>
            <translation>Der Hostschlüssel von %1 ist nicht bekannt; er lautet %2</translation>
        </message>
        <message>
            <source>Verify this fingerprint, then accept it on a terminal or add it to your known hosts</source>
            <translation>Verifizieren Sie diesen Fingerabdruck, und akzeptieren Sie ihn dann im Terminal oder nehmen Sie ihn in Ihre bekannten Hosts auf</translation>
        </message>
        <message>
            <source>%1 rejected the answer to &quot;%2&quot;</source>
            <translation>%1 hat die Antwort auf „%2“ abgelehnt</translation>
        </message>
        <message>
            <source>%1 asks &quot;%2&quot;, and no answer was given</source>
            <translation>%1 fragt „%2“, und es wurde keine Antwort gegeben</translation>
        </message>
        <message>
            <source>Repeat the command to be asked again</source>
            <translation>Wiederholen Sie den Befehl, um erneut gefragt zu werden</translation>
        </message>
        <message>
            <source>That was rejected. Logging in to %1:</source>
            <translation>Das wurde abgelehnt. Anmeldung bei %1:</translation>
        </message>
        <message>
            <source>Logging in to %1:</source>
            <translation>Anmeldung bei %1:</translation>
        </message>
        <message>
            <source>Run this on a terminal, or give a password with --password-stdin</source>
            <translation>Führen Sie das im Terminal aus, oder geben Sie ein Passwort mit --password-stdin an</translation>
        </message>
        <message>
            <source>Check the password on standard input</source>
            <translation>Prüfen Sie das Passwort auf der Standardeingabe</translation>
        </message>
        <message>
            <source>on the node only</source>
            <translation>nur auf dem Knoten</translation>
        </message>
        <message>
            <source>here, not complete</source>
            <translation>hier, nicht vollständig</translation>
        </message>
        <message>
            <source>No such node answers</source>
            <translation>Kein solcher Knoten antwortet</translation>
        </message>
        <message>
            <source>See: nodes</source>
            <translation>Siehe: nodes</translation>
        </message>
        <message>
            <source>--keep needs a number of at least 1</source>
            <translation>--keep braucht eine Zahl von mindestens 1</translation>
        </message>
        <message>
            <source>where backups are downloaded to</source>
            <translation>wohin Sicherungen heruntergeladen werden</translation>
        </message>
        <message>
            <source>List backups: on which node, how old, and which are local</source>
            <translation>Sicherungen auflisten: auf welchem Knoten, wie alt, und welche hier liegen</translation>
        </message>
        <message>
            <source>Take a backup and bring it and its key here</source>
            <translation>Eine Sicherung erstellen und mit ihrem Schlüssel hierher bringen</translation>
        </message>
        <message>
            <source>Remove old backups from the nodes; copies here stay</source>
            <translation>Alte Sicherungen von den Knoten entfernen; Kopien hier bleiben</translation>
        </message>
        <message>
            <source>how many backups stay on each node (default 3)</source>
            <translation>wie viele Sicherungen auf jedem Knoten bleiben (Vorgabe 3)</translation>
        </message>
        <message>
            <source>The list names no endpoint</source>
            <translation>Die Liste nennt keinen Endpunkt</translation>
        </message>
        <message>
            <source>Write one HOST:PORT or URL on each line</source>
            <translation>Schreiben Sie in jede Zeile ein HOST:PORT oder eine URL</translation>
        </message>
        <message>
            <source>%1, line %2</source>
            <translation>%1, Zeile %2</translation>
        </message>
        <message>
            <source>Standard output is for --json already</source>
            <translation>Die Standardausgabe ist schon für --json</translation>
        </message>
        <message>
            <source>Name a file instead of &quot;-&quot;</source>
            <translation>Nennen Sie statt „-“ eine Datei</translation>
        </message>
        <message>
            <source>&quot;%1&quot; matches %2 of your CAs</source>
            <translation>„%1“ passt zu %2 Ihrer CAs</translation>
        </message>
        <message>
            <source>Give the SHA-256 fingerprint of one of them</source>
            <translation>Geben Sie den SHA-256-Fingerabdruck einer davon an</translation>
        </message>
        <message>
            <source>No CA has been added</source>
            <translation>Es wurde keine CA hinzugefügt</translation>
        </message>
        <message>
            <source>Show what every endpoint serves, earliest expiry first</source>
            <translation>Zeigen, was jeder Endpunkt ausliefert; was zuerst abläuft, steht oben</translation>
        </message>
        <message>
            <source>look at this one (may be repeated); also postgresql://HOST</source>
            <translation>diesen ansehen (auch mehrmals); auch postgresql://HOST</translation>
        </message>
        <message>
            <source>check the endpoints in it, one per line</source>
            <translation>die Endpunkte darin ansehen, einer je Zeile</translation>
        </message>
        <message>
            <source>write expiry dates there as iCalendar; &quot;-&quot; is standard output</source>
            <translation>die Ablaufdaten dort als iCalendar schreiben; „-“ ist die Standardausgabe</translation>
        </message>
        <message>
            <source>write the table there as CSV; &quot;-&quot; is standard output</source>
            <translation>die Tabelle dort als CSV schreiben; „-“ ist die Standardausgabe</translation>
        </message>
        <message>
            <source>Add your own CAs to those that certificate checks trust, and list them</source>
            <translation>Eigene CAs für Zertifikatsprüfungen als vertrauenswürdig hinzufügen und auflisten</translation>
        </message>
        <message>
            <source>stop trusting the CA with this name or SHA-256 fingerprint</source>
            <translation>der CA mit diesem Namen oder SHA-256-Fingerabdruck nicht mehr vertrauen</translation>
        </message>
        <message>
            <source>Standard input cannot be read</source>
            <translation>Die Standardeingabe ist nicht lesbar</translation>
        </message>
        <message>
            <source>Standard input is in use for the password</source>
            <translation>Die Standardeingabe ist schon das Passwort</translation>
        </message>
        <message>
            <source>Write the certificates to a file first</source>
            <translation>Schreiben Sie die Zertifikate zuerst in eine Datei</translation>
        </message>
        <message>
            <source>Private key, %1, of %2</source>
            <translation>Privater Schlüssel, %1, von %2</translation>
        </message>
        <message>
            <source>another certificate</source>
            <translation>einem anderen Zertifikat</translation>
        </message>
        <message>
            <source>These files hold no certificate: %1</source>
            <translation>Diese Dateien enthalten kein Zertifikat: %1</translation>
        </message>
        <message>
            <source>%1 serves by %2%3:</source>
            <translation>%1 bedient mit %2%3:</translation>
        </message>
        <message>
            <source>, and asks for a client certificate</source>
            <translation>, und verlangt ein Client-Zertifikat</translation>
        </message>
        <message>
            <source>Its root on this computer is %1</source>
            <translation>Seine Wurzel auf diesem Computer ist %1</translation>
        </message>
        <message>
            <source>--host is empty</source>
            <translation>--host ist leer</translation>
        </message>
        <message>
            <source>Name the host, or leave --host out</source>
            <translation>Nennen Sie den Host, oder lassen Sie --host weg</translation>
        </message>
        <message>
            <source>  %1, until %2, issued by %3</source>
            <translation>  %1, bis %2, ausgestellt von %3</translation>
        </message>
        <message>
            <source>Show certificates and when they expire; &quot;-&quot; is standard input</source>
            <translation>Zertifikate anzeigen und bis wann sie gelten; „-“ ist die Standardeingabe</translation>
        </message>
        <message>
            <source>Say whether clients trust a server with this certificate, and why not</source>
            <translation>Sagen, ob Clients einem Server mit diesem Zertifikat vertrauen, und warum nicht</translation>
        </message>
        <message>
            <source>the name or address that clients connect to</source>
            <translation>der Name oder die Adresse, mit der Clients sich verbinden</translation>
        </message>
        <message>
            <source>trust its authorities too (may be repeated)</source>
            <translation>auch ihren Zertifizierungsstellen vertrauen (auch mehrmals)</translation>
        </message>
        <message>
            <source>check as of this time (default: now)</source>
            <translation>zu diesem Zeitpunkt beurteilen (Vorgabe: jetzt)</translation>
        </message>
        <message>
            <source>%1 days left</source>
            <translation>noch %1 Tage</translation>
        </message>
        <message>
            <source>  subject    %1</source>
            <translation>  für        %1</translation>
        </message>
        <message>
            <source>  issuer     %1</source>
            <translation>  Aussteller %1</translation>
        </message>
        <message>
            <source>  for        %1</source>
            <translation>  Namen      %1</translation>
        </message>
        <message>
            <source>  valid      %1 to %2 (%3)</source>
            <translation>  gültig     %1 bis %2 (%3)</translation>
        </message>
        <message>
            <source>  key        %1, signed with %2</source>
            <translation>  Schlüssel  %1, signiert mit %2</translation>
        </message>
        <message>
            <source>--days needs a number of days</source>
            <translation>--days braucht eine Zahl von Tagen</translation>
        </message>
        <message>
            <source>exit with 1 if a certificate expires within N days</source>
            <translation>mit 1 enden, wenn ein Zertifikat innerhalb von N Tagen abläuft</translation>
        </message>
        <message>
            <source>the same as --cluster</source>
            <translation>dasselbe wie --cluster</translation>
        </message>
        <message>
            <source>which of its certificates, where there are several: NAMESPACE/SECRET</source>
            <translation>welches seiner Zertifikate, wenn es mehrere gibt: NAMESPACE/SECRET</translation>
        </message>
        <message>
            <source>the first line opens the key; only its owner may read it</source>
            <translation>die erste Zeile öffnet den Schlüssel; nur der Besitzer darf sie lesen</translation>
        </message>
        <message>
            <source>%1: refused. Nothing was sent.</source>
            <translation>%1: abgelehnt. Nichts wurde gesendet.</translation>
        </message>
        <message>
            <source>This cluster counts as production</source>
            <translation>Dieser Cluster gilt als Produktion</translation>
        </message>
        <message>
            <source>Confirm with --confirm %1</source>
            <translation>Bestätigen Sie mit --confirm %1</translation>
        </message>
        <message>
            <source>Cannot prompt for input here</source>
            <translation>Hier lässt sich niemand fragen</translation>
        </message>
        <message>
            <source>Say --yes</source>
            <translation>Geben Sie --yes an</translation>
        </message>
        <message>
            <source>%1? Type yes to continue:</source>
            <translation>%1? Geben Sie yes ein, um fortzufahren:</translation>
        </message>
        <message>
            <source>  %1 of %2  %3: %4</source>
            <translation>  %1 von %2  %3: %4</translation>
        </message>
        <message>
            <source>do it without asking</source>
            <translation>ohne Rückfrage ausführen</translation>
        </message>
        <message>
            <source>the node's or cluster's name, for destructive acts on production</source>
            <translation>der Name des Knotens oder Clusters, für zerstörende Aktionen in der Produktion</translation>
        </message>
        <message>
            <source>have the cluster check it; save nothing</source>
            <translation>den Cluster urteilen lassen und nichts behalten</translation>
        </message>
        <message>
            <source>No cluster was connected yet. Use: quoratectl connect FILE</source>
            <translation>Noch wurde kein Cluster verbunden. Verwenden Sie: quoratectl connect DATEI</translation>
        </message>
        <message>
            <source>Say on or off, not &quot;%1&quot;</source>
            <translation>Geben Sie on oder off an, nicht „%1“</translation>
        </message>
        <message>
            <source>%1 is read-only</source>
            <translation>%1 wird nur gelesen</translation>
        </message>
        <message>
            <source>%1 may be changed</source>
            <translation>%1 darf geändert werden</translation>
        </message>
        <message>
            <source>Its run finishes the node that it is working on, then pauses.</source>
            <translation>Sein Lauf schließt den Knoten ab, an dem er arbeitet, und hält dann an.</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not an environment</source>
            <translation>„%1“ ist keine Umgebung</translation>
        </message>
        <message>
            <source>Say production, staging, test or practice</source>
            <translation>Geben Sie production, staging, test oder practice an</translation>
        </message>
        <message>
            <source>No environment is set for %1, so it counts as production. To set one: quoratectl --cluster %2 cluster environment NAME</source>
            <translation>Niemand hat gesagt, wofür %1 da ist, deshalb gilt er als Produktion. So geben Sie es an: quoratectl --cluster %2 cluster environment NAME</translation>
        </message>
        <message>
            <source>The maintenance lease of %1 is kept in the namespace %2; %3</source>
            <translation>Die Wartungssperre von %1 liegt im Namespace %2; %3</translation>
        </message>
        <message>
            <source>%1 has held it for %2</source>
            <translation>%1 hält sie seit %2</translation>
        </message>
        <message>
            <source>Connected %1 (%2)</source>
            <translation>%1 verbunden (%2)</translation>
        </message>
        <message>
            <source>List the clusters that were connected</source>
            <translation>Die verbundenen Cluster auflisten</translation>
        </message>
        <message>
            <source>Forget a cluster, its pins and its password</source>
            <translation>Einen Cluster, seine angehefteten Zertifikate und sein Passwort vergessen</translation>
        </message>
        <message>
            <source>Connect a cluster and remember it: a cluster file, a node's address, or with --system its SSH hosts</source>
            <translation>Einen Cluster verbinden und merken: Clusterdatei, Adresse eines Knotens oder mit --system seine SSH-Hosts</translation>
        </message>
        <message>
            <source>what it is for: production, staging, test or practice</source>
            <translation>wofür er da ist: production, staging, test oder practice</translation>
        </message>
        <message>
            <source>confirm that these are all the voters (see: cluster voters)</source>
            <translation>bestätigen, dass dies alle Stimmberechtigten sind (siehe: cluster voters)</translation>
        </message>
        <message>
            <source>the system that the hosts run (see: system list)</source>
            <translation>das System, das auf den Hosts läuft (siehe: system list)</translation>
        </message>
        <message>
            <source>what to call the cluster (default: the system and the first host)</source>
            <translation>der Name des Clusters (Vorgabe: das System und der erste Host)</translation>
        </message>
        <message>
            <source>Refuse every change of this cluster, or allow them</source>
            <translation>Jede Änderung dieses Clusters ablehnen oder erlauben</translation>
        </message>
        <message>
            <source>Show or set what the cluster is for: production, staging, test or practice</source>
            <translation>Zeigen, wofür der Cluster da ist, oder es angeben: production, staging, test oder practice</translation>
        </message>
        <message>
            <source>Show where the maintenance lease is kept and who holds it, or keep it elsewhere</source>
            <translation>Zeigen, wo die Wartungssperre liegt und wer sie hält, oder sie verlegen</translation>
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
            <source>  made         %1 by %2, %3</source>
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
            <source>Check the evidence of a run, without a network</source>
            <translation>Den Nachweis eines Laufs prüfen, ohne Netzwerk</translation>
        </message>
        <message>
            <source>Issued now by</source>
            <translation>Jetzt ausgestellt von</translation>
        </message>
        <message>
            <source>With this certificate</source>
            <translation>Mit diesem Zertifikat</translation>
        </message>
        <message>
            <source>used by %1</source>
            <translation>verwendet von %1</translation>
        </message>
        <message>
            <source>warning  %1</source>
            <translation>Warnung  %1</translation>
        </message>
        <message>
            <source>note     %1</source>
            <translation>Hinweis  %1</translation>
        </message>
        <message>
            <source>error    %1</source>
            <translation>Fehler   %1</translation>
        </message>
        <message>
            <source>refused  %1</source>
            <translation>abgelehnt  %1</translation>
        </message>
        <message>
            <source>still serves another certificate</source>
            <translation>liefert noch ein anderes Zertifikat aus</translation>
        </message>
        <message>
            <source>This product takes a certificate only by hand</source>
            <translation>Dieses Produkt nimmt ein Zertifikat nur von Hand an</translation>
        </message>
        <message>
            <source>Watching until every endpoint serves it</source>
            <translation>Es wird beobachtet, bis jeder Endpunkt es ausliefert</translation>
        </message>
        <message>
            <source>  %1 of %2 endpoints serve it</source>
            <translation>  %1 von %2 Endpunkten liefern es aus</translation>
        </message>
        <message>
            <source> Type yes to continue:</source>
            <translation> Geben Sie yes ein, um fortzufahren:</translation>
        </message>
        <message>
            <source>Apply it to %1 endpoints?</source>
            <translation>Auf %1 Endpunkte anwenden?</translation>
        </message>
        <message>
            <source>Nothing was changed.</source>
            <translation>Es wurde nichts geändert.</translation>
        </message>
        <message>
            <source>The rollback installs %1.</source>
            <translation>Das Zurücksetzen installiert %1.</translation>
        </message>
        <message>
            <source>Restore %1?</source>
            <translation>%1 wiederherstellen?</translation>
        </message>
        <message>
            <source>keep the current pair there for rollback, not in the keychain</source>
            <translation>das bisherige Paar dort für den Rückweg aufbewahren, nicht im Schlüsselbund</translation>
        </message>
        <message>
            <source>Rehearse a certificate for a cluster: names, endpoints, who would stop trusting it</source>
            <translation>Ein Zertifikat für einen Cluster proben: Namen, Endpunkte, wer nicht mehr vertrauen würde</translation>
        </message>
        <message>
            <source>Give a cluster this certificate, and watch until every endpoint serves it</source>
            <translation>Einem Cluster dieses Zertifikat geben und beobachten, bis jeder Endpunkt es ausliefert</translation>
        </message>
        <message>
            <source>Go back to the certificate before the last one</source>
            <translation>Zum Zertifikat vor dem letzten zurückkehren</translation>
        </message>
        <message>
            <source>The program executing run %1 did not pick up the command; it was withdrawn</source>
            <translation>Das Programm, das Lauf %1 ausführt, hat den Befehl nicht angenommen; er wurde zurückgenommen</translation>
        </message>
        <message>
            <source>Use that program, or end it and repeat the command</source>
            <translation>Verwenden Sie jenes Programm oder beenden Sie es und wiederholen Sie den Befehl</translation>
        </message>
        <message>
            <source>Run %1 stands as it did before the command</source>
            <translation>Lauf %1 steht, wie er vor dem Befehl stand</translation>
        </message>
        <message>
            <source>quoratectl run show shows what is possible</source>
            <translation>quoratectl run show zeigt, was möglich ist</translation>
        </message>
        <message>
            <source>To run the step again: quoratectl run retry %1</source>
            <translation>Den Schritt erneut ausführen: quoratectl run retry %1</translation>
        </message>
        <message>
            <source>To continue: quoratectl run resume %1</source>
            <translation>Weiter geht es mit: quoratectl run resume %1</translation>
        </message>
        <message>
            <source>If it was done: quoratectl run confirm %1</source>
            <translation>Wenn er erledigt ist: quoratectl run confirm %1</translation>
        </message>
        <message>
            <source>Left run %1 where it is. To continue: quoratectl run resume %1</source>
            <translation>Lauf %1 bleibt, wo er ist. Weiter geht es mit: quoratectl run resume %1</translation>
        </message>
        <message>
            <source>Pausing once the current step has finished and its node is back. Press Ctrl-C again to exit now; the run can be resumed.</source>
            <translation>Hält an: Der laufende Schritt wird beendet und sein Knoten zuerst zurückgebracht. Noch einmal Strg-C bricht sofort ab; der Lauf lässt sich fortsetzen.</translation>
        </message>
        <message>
            <source>It cannot pause now (%1). Press Ctrl-C again to exit now; the run can be resumed.</source>
            <translation>Er kann jetzt nicht anhalten (%1). Noch einmal Strg-C bricht sofort ab; der Lauf lässt sich fortsetzen.</translation>
        </message>
        <message>
            <source>The program executing run %1 has accepted it: %2</source>
            <translation>Das Programm, das Lauf %1 ausführt, hat es angenommen: %2</translation>
        </message>
        <message>
            <source>write the report of the run there when it has ended</source>
            <translation>den Bericht des Laufs dorthin schreiben, wenn er beendet ist</translation>
        </message>
        <message>
            <source>it runs version %1</source>
            <translation>er läuft mit Version %1</translation>
        </message>
        <message>
            <source>it is the leader</source>
            <translation>er führt</translation>
        </message>
        <message>
            <source>its roles are %1</source>
            <translation>seine Rollen sind %1</translation>
        </message>
        <message>
            <source>Answer %1</source>
            <translation>Antwort %1</translation>
        </message>
        <message>
            <source>Answer %1: no response</source>
            <translation>Antwort %1: keine Reaktion</translation>
        </message>
        <message>
            <source>Answer %1: status %2</source>
            <translation>Antwort %1: Status %2</translation>
        </message>
        <message>
            <source>Result of jq</source>
            <translation>Ergebnis von jq</translation>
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
            <source>There is no such node: %1</source>
            <translation>Diesen Knoten gibt es nicht: %1</translation>
        </message>
        <message>
            <source>See: member list</source>
            <translation>Siehe: member list</translation>
        </message>
        <message>
            <source>could join</source>
            <translation>könnte beitreten</translation>
        </message>
        <message>
            <source>learner, does not vote yet</source>
            <translation>Learner, stimmt noch nicht ab</translation>
        </message>
        <message>
            <source>other products</source>
            <translation>andere Produkte</translation>
        </message>
        <message>
            <source>A new node: </source>
            <translation>Ein neuer Knoten: </translation>
        </message>
        <message>
            <source>List the members, and nodes that could join</source>
            <translation>Die Mitglieder auflisten und Knoten, die beitreten könnten</translation>
        </message>
        <message>
            <source>Let a node join; it loses its own data</source>
            <translation>Einen Knoten aufnehmen; er verliert seine eigenen Daten</translation>
        </message>
        <message>
            <source>Remove a member, even one that is lost</source>
            <translation>Ein Mitglied entfernen, auch ein verlorenes</translation>
        </message>
        <message>
            <source>Remove a member, then let another node join</source>
            <translation>Ein Mitglied entfernen, dann einen anderen Knoten aufnehmen</translation>
        </message>
        <message>
            <source>--dates is ymd, dmy or mdy</source>
            <translation>--dates ist ymd, dmy oder mdy</translation>
        </message>
        <message>
            <source>--column is written like start=Begin</source>
            <translation>--column wird wie start=Begin geschrieben</translation>
        </message>
        <message>
            <source>--date is written like 2024-03-15</source>
            <translation>--date wird wie 2024-03-15 geschrieben</translation>
        </message>
        <message>
            <source>, %1 known already, %2 ended since, %3 not readable; %4 rows of a %5</source>
            <translation>, %1 schon bekannt, %2 seitdem beendet, %3 nicht lesbar; %4 Zeilen, gelesen als %5</translation>
        </message>
        <message>
            <source>  %1 are older than what is kept and were left out (meter keep)</source>
            <translation>  %1 sind älter als das, was aufgehoben wird, und wurden ausgelassen (meter keep)</translation>
        </message>
        <message>
            <source>  line %1: %2</source>
            <translation>  Zeile %1: %2</translation>
        </message>
        <message>
            <source>  and %1 more</source>
            <translation>  und %1 weitere</translation>
        </message>
        <message>
            <source>There are %1 pools called %2</source>
            <translation>Es gibt %1 Pools namens %2</translation>
        </message>
        <message>
            <source>Name one: %1</source>
            <translation>Nennen Sie einen: %1</translation>
        </message>
        <message>
            <source>Name a pool, and its number with --licences</source>
            <translation>Nennen Sie einen Pool und mit --licences seine Zahl</translation>
        </message>
        <message>
            <source>Give a number of days; 0 keeps all for ever</source>
            <translation>Geben Sie eine Zahl von Tagen an; 0 hebt alles für immer auf</translation>
        </message>
        <message>
            <source>Sessions and denials older than %1 days would be deleted; only sums for each hour are left of them</source>
            <translation>Sitzungen und Abweisungen, die älter als %1 Tage sind, würden gelöscht; von ihnen bleiben nur Summen für jede Stunde</translation>
        </message>
        <message>
            <source>Single sessions are kept for ever</source>
            <translation>Einzelne Sitzungen werden für immer aufgehoben</translation>
        </message>
        <message>
            <source>Single sessions are kept for %1 days</source>
            <translation>Einzelne Sitzungen werden %1 Tage lang aufgehoben</translation>
        </message>
        <message>
            <source>for days, weeks and times without a zone: Europe/Berlin (default: the system's)</source>
            <translation>von Tagen und Wochen und von Zeiten ohne Zeitzone: Europe/Berlin (Vorgabe: die des Systems)</translation>
        </message>
        <message>
            <source>usage data that a team shares: postgresql://user@host/database</source>
            <translation>Nutzungsdaten, die ein Team teilt: postgresql://user@host/database</translation>
        </message>
        <message>
            <source>not a true denial if the user got in this soon (default 10)</source>
            <translation>wer so bald danach hineinkam, wurde nicht abgewiesen (Vorgabe 10)</translation>
        </message>
        <message>
            <source>how many there are; of report: what if there were N</source>
            <translation>wie viele es gibt; bei report: was wäre, wenn es N gäbe</translation>
        </message>
        <message>
            <source>what was in use from then on: 2024-03-01, 2024-03-01T18:00</source>
            <translation>was ab dann in Gebrauch war: 2024-03-01, 2024-03-01T18:00</translation>
        </message>
        <message>
            <source>print CSV</source>
            <translation>CSV ausgeben</translation>
        </message>
        <message>
            <source>write a PDF, to standard output or with -o</source>
            <translation>ein PDF schreiben, auf die Standardausgabe oder mit -o</translation>
        </message>
        <message>
            <source>hour, day, week or month; of sessions: what to sum them by</source>
            <translation>hour, day, week oder month; bei sessions: wonach summiert wird</translation>
        </message>
        <message>
            <source>and before then; a day counts as a whole</source>
            <translation>und vor dann; ein Tag zählt ganz</translation>
        </message>
        <message>
            <source>only these: product=CAD, user=anna … (may be repeated)</source>
            <translation>nur diese: product=CAD, user=anna … (auch mehrmals)</translation>
        </message>
        <message>
            <source>show no names of users, machines and addresses</source>
            <translation>keine Namen von Benutzern, Rechnern und Adressen zeigen</translation>
        </message>
        <message>
            <source>Import usage data: CSV, TSV, XLSX, a FlexNet log or lmstat output</source>
            <translation>Nutzungsdaten importieren: CSV, TSV, XLSX, ein FlexNet-Protokoll oder eine Ausgabe von lmstat</translation>
        </message>
        <message>
            <source>of dates like 01/02/2024: dmy, mdy or ymd</source>
            <translation>bei Datumsangaben wie 01/02/2024: dmy, mdy oder ymd</translation>
        </message>
        <message>
            <source>of the first line of a licence log that names no date</source>
            <translation>der ersten Zeile eines Lizenzprotokolls, das kein Datum nennt</translation>
        </message>
        <message>
            <source>which column has what: start=Begin, user=Who, or an attribute of your own (may be repeated)</source>
            <translation>welche Spalte was enthält: start=Begin, user=Who, oder ein eigenes Merkmal (auch mehrmals)</translation>
        </message>
        <message>
            <source>of a file that does not show it: windows-1251</source>
            <translation>einer Datei, die sie nicht erkennen lässt: windows-1251</translation>
        </message>
        <message>
            <source>List sessions, or sum them up with --by</source>
            <translation>Sitzungen auflisten oder mit --by summieren</translation>
        </message>
        <message>
            <source>only sessions that have not ended</source>
            <translation>nur Sitzungen, die noch nicht beendet sind</translation>
        </message>
        <message>
            <source>Show the most that was in use at once</source>
            <translation>Die höchste gleichzeitige Nutzung zeigen</translation>
        </message>
        <message>
            <source>Show which hosts were used, by how many and for how long</source>
            <translation>Zeigen, welche Hosts genutzt wurden, von wie vielen und wie lange</translation>
        </message>
        <message>
            <source>Show who was refused, and who did not get in</source>
            <translation>Zeigen, wer abgewiesen wurde und wer nicht hineinkam</translation>
        </message>
        <message>
            <source>Write peaks, use, denials and a forecast</source>
            <translation>Spitzen, Nutzung, Abweisungen und eine Vorhersage schreiben</translation>
        </message>
        <message>
            <source>Set how many days individual sessions are kept; older ones become sums</source>
            <translation>Angeben, wie viele Tage einzelne Sitzungen aufgehoben werden; aus älteren werden Summen</translation>
        </message>
        <message>
            <source>Show or set how many licences pools have</source>
            <translation>Zeigen, wie viele Lizenzen Pools haben, oder es angeben</translation>
        </message>
        <message>
            <source>Check the folder and its free space</source>
            <translation>Prüfen Sie den Ordner und seinen freien Platz</translation>
        </message>
        <message>
            <source>… and %1 more; --csv and --json show all</source>
            <translation>… und %1 weitere; --csv und --json zeigen alle</translation>
        </message>
        <message>
            <source>--where %1 names nothing that sessions have</source>
            <translation>--where %1 nennt nichts, was Sitzungen haben</translation>
        </message>
        <message>
            <source>Write it like product=NAME</source>
            <translation>Schreiben Sie es wie product=NAME</translation>
        </message>
        <message>
            <source>--within needs a number of minutes</source>
            <translation>--within braucht eine Zahl von Minuten</translation>
        </message>
        <message>
            <source>Sessions have no &quot;%1&quot;</source>
            <translation>Sitzungen haben kein „%1“</translation>
        </message>
        <message>
            <source>%1 %2 is not a time</source>
            <translation>%1 %2 ist keine Zeit</translation>
        </message>
        <message>
            <source>Write it like 2024-03-31 or 2024-03-31T18:00</source>
            <translation>Schreiben Sie sie wie 2024-03-31 oder 2024-03-31T18:00</translation>
        </message>
        <message>
            <source>Choose one of --json, --csv and --pdf</source>
            <translation>Wählen Sie eines von --json, --csv und --pdf</translation>
        </message>
        <message>
            <source>A terminal cannot display a PDF</source>
            <translation>Ein PDF ist nichts für ein Terminal</translation>
        </message>
        <message>
            <source>Name a file with -o</source>
            <translation>Nennen Sie mit -o eine Datei</translation>
        </message>
        <message>
            <source>-o needs --json, --csv or --pdf</source>
            <translation>-o braucht --json, --csv oder --pdf</translation>
        </message>
        <message>
            <source>This cluster is in production</source>
            <translation>Dieser Cluster ist in Produktion</translation>
        </message>
        <message>
            <source>Nobody has said what this cluster is for, so it counts as production</source>
            <translation>Niemand hat gesagt, wofür dieser Cluster da ist, deshalb gilt er als Produktion</translation>
        </message>
        <message>
            <source>, or say what it is for: quoratectl cluster environment NAME</source>
            <translation>, oder geben Sie an, wofür er da ist: quoratectl cluster environment NAME</translation>
        </message>
        <message>
            <source>%1 needs a number of seconds, 0 to %2</source>
            <translation>%1 braucht eine Zahl von Sekunden, 0 bis %2</translation>
        </message>
        <message>
            <source>Let a node take no new work</source>
            <translation>Einen Knoten keine neue Arbeit annehmen lassen</translation>
        </message>
        <message>
            <source>Let a cordoned node take work again</source>
            <translation>Einen gesperrten Knoten wieder Arbeit annehmen lassen</translation>
        </message>
        <message>
            <source>Take a node out of service</source>
            <translation>Einen Knoten aus dem Dienst nehmen</translation>
        </message>
        <message>
            <source>drain: also pods that won't be recreated elsewhere</source>
            <translation>drain: auch Pods, die niemand an anderer Stelle neu startet</translation>
        </message>
        <message>
            <source>drain: also pods whose data on the node (emptyDir) is lost</source>
            <translation>drain: auch Pods, deren Daten auf dem Knoten (emptyDir) verloren gehen</translation>
        </message>
        <message>
            <source>drain: time each pod gets to stop (default: what it asks for)</source>
            <translation>drain: wie lange jeder Pod zum Beenden bekommt (Vorgabe: was er verlangt)</translation>
        </message>
        <message>
            <source>drain: how long all of it may take (default 10 minutes)</source>
            <translation>drain: wie lange alles zusammen dauern darf (Vorgabe 10 Minuten)</translation>
        </message>
        <message>
            <source>Let a drained node work again</source>
            <translation>Einen geräumten Knoten wieder arbeiten lassen</translation>
        </message>
        <message>
            <source>Restart a node; if Quorate can't, you do it while it watches</source>
            <translation>Einen Knoten neu starten; wo nichts das kann, tun Sie es, und dies beobachtet</translation>
        </message>
        <message>
            <source>Shut a node down; if Quorate can't, you do it while it watches</source>
            <translation>Einen Knoten ausschalten; wo nichts das kann, tun Sie es, und dies beobachtet</translation>
        </message>
        <message>
            <source>Clear the service logs of a node</source>
            <translation>Vergessen, was die Dienste eines Knotens geschrieben haben</translation>
        </message>
        <message>
            <source>  version    %1</source>
            <translation>  Version       %1</translation>
        </message>
        <message>
            <source>  file       %1</source>
            <translation>  Datei      %1</translation>
        </message>
        <message>
            <source>  size       %1</source>
            <translation>  Größe         %1</translation>
        </message>
        <message>
            <source>  signed by  %1</source>
            <translation>  signiert von  %1</translation>
        </message>
        <message>
            <source>  proof      %1</source>
            <translation>  Nachweis   %1</translation>
        </message>
        <message>
            <source>  %1: %2 of %3, %4/s</source>
            <translation>  %1: %2 von %3, %4/s</translation>
        </message>
        <message>
            <source>%1 is on %2 node and verified there</source>
            <translation>%1 ist auf %2 Knoten und dort verifiziert</translation>
        </message>
        <message>
            <source>%1 is on %2 nodes and verified there</source>
            <translation>%1 liegt auf %2 Knoten, dort geprüft</translation>
        </message>
        <message>
            <source>Verify a package and show what it is</source>
            <translation>Ein Paket prüfen und zeigen, was es ist</translation>
        </message>
        <message>
            <source>Put a package on every node</source>
            <translation>Ein Paket auf jeden Knoten bringen</translation>
        </message>
        <message>
            <source>List the packages on the nodes</source>
            <translation>Die Pakete auflisten, die auf den Knoten liegen</translation>
        </message>
        <message>
            <source>the checksum that the vendor publishes (one for each file)</source>
            <translation>die Prüfsumme, die der Hersteller veröffentlicht (eine je Datei)</translation>
        </message>
        <message>
            <source>the vendor's PGP key or certificate, for a detached signature</source>
            <translation>PGP-Schlüssel oder Zertifikat des Herstellers, für eine abgetrennte Signatur</translation>
        </message>
        <message>
            <source>the package's version, if its file name does not tell it</source>
            <translation>die Version des Pakets, wenn sein Dateiname sie nicht nennt</translation>
        </message>
        <message>
            <source>the package file (may be repeated)</source>
            <translation>die Paketdatei (mehrfach möglich)</translation>
        </message>
        <message>
            <source>--param needs NAME=VALUE, not &quot;%1&quot;</source>
            <translation>--param braucht NAME=WERT, nicht „%1“</translation>
        </message>
        <message>
            <source>--param %1 is given twice</source>
            <translation>--param %1 ist doppelt angegeben</translation>
        </message>
        <message>
            <source>--reserve needs a number of voters, not &quot;%1&quot;</source>
            <translation>--reserve braucht eine Zahl von Stimmberechtigten, nicht „%1“</translation>
        </message>
        <message>
            <source>%1: %2 steps, about %3, hash %4</source>
            <translation>%1: %2 Schritte, etwa %3, Hash %4</translation>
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
            <source>Write it like &quot;2027-03-31 22:00&quot; for local time, or 2027-03-31T22:00Z for UTC</source>
            <translation>Schreiben Sie &quot;2027-03-31 22:00&quot; für Ortszeit oder 2027-03-31T22:00Z für UTC</translation>
        </message>
        <message>
            <source>%1 succeeded, %2 waited for a person, %3 failed; about %4, nine of ten within %5</source>
            <translation>%1 gelungen, %2 warteten auf eine Person, %3 fehlgeschlagen; etwa %4, neun von zehn innerhalb von %5</translation>
        </message>
        <message>
            <source>plan needs --procedure ID</source>
            <translation>plan braucht --procedure ID</translation>
        </message>
        <message>
            <source>--runs and --seed are whole numbers, --runs at least 1</source>
            <translation>--runs und --seed sind ganze Zahlen, --runs mindestens 1</translation>
        </message>
        <message>
            <source>of the procedure (may be repeated)</source>
            <translation>des Verfahrens (auch mehrmals)</translation>
        </message>
        <message>
            <source>List the procedures of the cluster's system, or all</source>
            <translation>Die Verfahren für das System des Clusters auflisten, oder alle</translation>
        </message>
        <message>
            <source>Compare the cluster's procedures, and say why one does not fit</source>
            <translation>Die Verfahren des Clusters vergleichen und begründen, warum eines nicht passt</translation>
        </message>
        <message>
            <source>Make a plan</source>
            <translation>Einen Plan erstellen</translation>
        </message>
        <message>
            <source>how to upgrade (see: procedures)</source>
            <translation>wie aktualisiert wird (siehe: procedures)</translation>
        </message>
        <message>
            <source>voters that must stay ready beyond the majority (default 0)</source>
            <translation>Stimmberechtigte, die über die Mehrheit hinaus bereit bleiben müssen (Vorgabe 0)</translation>
        </message>
        <message>
            <source>start of the maintenance window; the run waits until then</source>
            <translation>Beginn des Wartungsfensters; der Lauf wartet bis dahin</translation>
        </message>
        <message>
            <source>end of the window; no node is started that would finish later</source>
            <translation>Ende des Fensters; es wird kein Knoten begonnen, der später fertig würde</translation>
        </message>
        <message>
            <source>only these nodes; for procedures that install nothing</source>
            <translation>nur diese Knoten; für Verfahren, die nichts installieren</translation>
        </message>
        <message>
            <source>Try a plan on a model cluster with faults</source>
            <translation>Einen Plan an einem Modellcluster mit Störungen ausprobieren</translation>
        </message>
        <message>
            <source>simulated runs (default 200)</source>
            <translation>simulierte Läufe (Vorgabe 200)</translation>
        </message>
        <message>
            <source>of the simulated faults (default 1)</source>
            <translation>der simulierten Störungen (Vorgabe 1)</translation>
        </message>
        <message>
            <source>? What %1 has is not known</source>
            <translation>? Was %1 hat, ist nicht bekannt</translation>
        </message>
        <message>
            <source>All nodes are alike.</source>
            <translation>Alle Knoten sind gleich.</translation>
        </message>
        <message>
            <source>Not like the others: %1. See: product parity</source>
            <translation>Nicht wie die anderen: %1. Siehe: product parity</translation>
        </message>
        <message>
            <source>No such node has %1</source>
            <translation>Kein solcher Knoten hat %1</translation>
        </message>
        <message>
            <source>See: product list --json</source>
            <translation>Siehe: product list --json</translation>
        </message>
        <message>
            <source>Show which node has which product, differences first</source>
            <translation>Zeigen, welcher Knoten welches Produkt hat, Unterschiede zuerst</translation>
        </message>
        <message>
            <source>List the licences that the nodes report, and when they expire</source>
            <translation>Die von den Knoten gemeldeten Lizenzen mit ihrem Ablauf auflisten</translation>
        </message>
        <message>
            <source>Install activation files on the nodes that lack them</source>
            <translation>Aktivierungsdateien auf den Knoten installieren, denen sie fehlen</translation>
        </message>
        <message>
            <source>Remove an activation file from its nodes; a copy is kept</source>
            <translation>Eine Aktivierungsdatei von ihren Knoten entfernen; eine Kopie bleibt</translation>
        </message>
        <message>
            <source>only these nodes</source>
            <translation>nur diese Knoten</translation>
        </message>
        <message>
            <source>Show what nodes do not have in common</source>
            <translation>Zeigen, was die Knoten nicht gemeinsam haben</translation>
        </message>
        <message>
            <source>apply the changes that bring the nodes in sync</source>
            <translation>die Änderungen anwenden, die die Knoten angleichen</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not KEY=VALUE</source>
            <translation>„%1“ ist nicht KEY=VALUE</translation>
        </message>
        <message>
            <source>This service has no properties</source>
            <translation>Dieser Dienst hat keine Eigenschaften</translation>
        </message>
        <message>
            <source>Say which properties are meant</source>
            <translation>Geben Sie an, welche Eigenschaften gemeint sind</translation>
        </message>
        <message>
            <source>--set is one of: %1</source>
            <translation>--set ist eines von: %1</translation>
        </message>
        <message>
            <source>  --set &quot;%1&quot;</source>
            <translation>  --set &quot;%1&quot;</translation>
        </message>
        <message>
            <source>It is set like that already</source>
            <translation>Es ist schon so eingestellt</translation>
        </message>
        <message>
            <source>No node runs %1</source>
            <translation>Auf keinem Knoten läuft %1</translation>
        </message>
        <message>
            <source>See: service list</source>
            <translation>Siehe: service list</translation>
        </message>
        <message>
            <source>--minutes needs a number of at least 1</source>
            <translation>--minutes braucht eine Zahl von mindestens 1</translation>
        </message>
        <message>
            <source>Show how a service is set</source>
            <translation>Zeigen, wie ein Dienst eingestellt ist</translation>
        </message>
        <message>
            <source>Change properties; KEY= without a value empties it</source>
            <translation>Eigenschaften ändern; KEY= ohne Wert leert sie</translation>
        </message>
        <message>
            <source>which properties, where a service has several sets of them</source>
            <translation>welche Eigenschaften, wenn ein Dienst mehrere Gruppen davon hat</translation>
        </message>
        <message>
            <source>remove this property (may be repeated)</source>
            <translation>diese Eigenschaft entfernen (auch mehrmals)</translation>
        </message>
        <message>
            <source>redeploy the service afterwards so that they take effect</source>
            <translation>den Dienst danach neu starten, damit er sie kennt</translation>
        </message>
        <message>
            <source>Restart a service, node by node</source>
            <translation>Einen Dienst neu starten, Knoten für Knoten</translation>
        </message>
        <message>
            <source>Show a service's latest logs</source>
            <translation>Zeigen, was ein Dienst zuletzt schrieb</translation>
        </message>
        <message>
            <source>how many minutes back (default 15)</source>
            <translation>von wie vielen Minuten (Vorgabe 15)</translation>
        </message>
        <message>
            <source>Replication needs a passphrase</source>
            <translation>Replikation braucht eine Passphrase</translation>
        </message>
        <message>
            <source>%1 can be read by others</source>
            <translation>%1 ist für andere lesbar</translation>
        </message>
        <message>
            <source>Name a file that only you can read: --passphrase-file FILE</source>
            <translation>Nennen Sie eine Datei, die nur Sie lesen können: --passphrase-file DATEI</translation>
        </message>
        <message>
            <source>There is no server %1</source>
            <translation>Den Server %1 gibt es nicht</translation>
        </message>
        <message>
            <source>See: replication show</source>
            <translation>Siehe: replication show</translation>
        </message>
        <message>
            <source>Show how servers replicate, and what is wrong with it</source>
            <translation>Zeigen, wie Server replizieren und was daran nicht stimmt</translation>
        </message>
        <message>
            <source>Let NODE hand its settings to all others, tested in both directions</source>
            <translation>NODE seine Einstellungen an alle anderen weitergeben lassen, in beiden Richtungen getestet</translation>
        </message>
        <message>
            <source>holds the passphrase; only its owner may read it</source>
            <translation>enthält die Passphrase; nur der Besitzer darf sie lesen</translation>
        </message>
        <message>
            <source>Make every server stand-alone, replicas first</source>
            <translation>Jeden Server eigenständig machen, Replikate zuerst</translation>
        </message>
        <message>
            <source>The request for %1 is in %2: send it to your authority</source>
            <translation>Die Anforderung für %1 liegt in %2: Senden Sie sie an Ihre Zertifizierungsstelle</translation>
        </message>
        <message>
            <source>The keychain keeps the key until the answer comes</source>
            <translation>Der Schlüsselbund bewahrt den Schlüssel auf, bis die Antwort kommt</translation>
        </message>
        <message>
            <source>The key is in %1, encrypted</source>
            <translation>Der Schlüssel liegt in %1, verschlüsselt</translation>
        </message>
        <message>
            <source>A key is never written to standard output</source>
            <translation>Ein Schlüssel wird nie auf die Standardausgabe geschrieben</translation>
        </message>
        <message>
            <source>Name a file after --key-file</source>
            <translation>Nennen Sie nach --key-file eine Datei</translation>
        </message>
        <message>
            <source>No pending request for %1</source>
            <translation>Keine Anforderung für %1 wartet</translation>
        </message>
        <message>
            <source>See: cert requests</source>
            <translation>Siehe: cert requests</translation>
        </message>
        <message>
            <source>%1 requests for %2 pending</source>
            <translation>%1 Anforderungen für %2 warten</translation>
        </message>
        <message>
            <source>Say which by its key: --forget %1</source>
            <translation>Sagen Sie durch den Schlüssel, welche: --forget %1</translation>
        </message>
        <message>
            <source>Removed the request for %1 made on %2</source>
            <translation>Die Anforderung für %1 vom %2 ist vergessen</translation>
        </message>
        <message>
            <source>cert request needs names</source>
            <translation>cert request braucht Namen</translation>
        </message>
        <message>
            <source>Write them, or the cluster that needs them: --for CLUSTER</source>
            <translation>Geben Sie sie an oder den Cluster, der sie braucht: --for CLUSTER</translation>
        </message>
        <message>
            <source>The names this certificate needs are unknown</source>
            <translation>Welche Namen dieses Zertifikat braucht, ist nicht bekannt</translation>
        </message>
        <message>
            <source>List them after the command</source>
            <translation>Geben Sie sie hinter dem Befehl an</translation>
        </message>
        <message>
            <source>Make a key and a signing request (NAME.csr) for these names, or for those that a cluster needs</source>
            <translation>Einen Schlüssel und eine Zertifikatsanforderung (NAME.csr) für diese Namen machen, oder für die, die ein Cluster braucht</translation>
        </message>
        <message>
            <source>ec (default), ec-p384, rsa, rsa-3072 or rsa-4096</source>
            <translation>ec (Vorgabe), ec-p384, rsa, rsa-3072 oder rsa-4096</translation>
        </message>
        <message>
            <source>write the key there, encrypted, not into the keychain</source>
            <translation>den Schlüssel verschlüsselt dorthin schreiben, nicht in den Schlüsselbund</translation>
        </message>
        <message>
            <source>the requester, in the authority's format</source>
            <translation>wer anfordert, wie die Zertifizierungsstelle es geschrieben haben will</translation>
        </message>
        <message>
            <source>List the requests that were made here, or forget one with its key</source>
            <translation>Die hier erstellten Anforderungen auflisten oder eine mit ihrem Schlüssel vergessen</translation>
        </message>
        <message>
            <source>the request with this name or key prefix, and its key in the keychain</source>
            <translation>die Anforderung für diesen Namen, oder mit dem Schlüssel, der so beginnt, und ihren Schlüssel im Schlüsselbund</translation>
        </message>
        <message>
            <source>Several runs have not ended: %1</source>
            <translation>Mehrere Läufe sind noch nicht beendet: %1</translation>
        </message>
        <message>
            <source>Name one of them, or its cluster with --cluster</source>
            <translation>Nennen Sie einen davon oder mit --cluster seinen Cluster</translation>
        </message>
        <message>
            <source>Run %1 belongs to another cluster, %2</source>
            <translation>Lauf %1 gehört zu einem anderen Cluster, %2</translation>
        </message>
        <message>
            <source>Name its own cluster, or none</source>
            <translation>Nennen Sie seinen eigenen Cluster oder keinen</translation>
        </message>
        <message>
            <source>There is no run</source>
            <translation>Es gibt keinen Lauf</translation>
        </message>
        <message>
            <source>quoratectl run list shows them</source>
            <translation>quoratectl run list zeigt sie</translation>
        </message>
        <message>
            <source>Give it with --value</source>
            <translation>Geben Sie ihn mit --value an</translation>
        </message>
        <message>
            <source>Leave out --value</source>
            <translation>Lassen Sie --value weg</translation>
        </message>
        <message>
            <source>Run %1 is at step %2, &quot;%3&quot;, and not at %4</source>
            <translation>Lauf %1 ist bei Schritt %2, „%3“, und nicht bei %4</translation>
        </message>
        <message>
            <source>quoratectl run show shows what it waits for</source>
            <translation>quoratectl run show zeigt, worauf er wartet</translation>
        </message>
        <message>
            <source>%1. quoratectl run cancel %2 gives it up</source>
            <translation>%1. quoratectl run cancel %2 gibt ihn auf</translation>
        </message>
        <message>
            <source>It cannot be read</source>
            <translation>Er ist nicht lesbar</translation>
        </message>
        <message>
            <source>still to be undone: %1</source>
            <translation>noch rückgängig zu machen: %1</translation>
        </message>
        <message>
            <source>possible: %1: %2</source>
            <translation>möglich: %1: %2</translation>
        </message>
        <message>
            <source>Run %1 is given up; the nodes are left as they are</source>
            <translation>Lauf %1 ist aufgegeben; die Knoten bleiben, wie sie sind</translation>
        </message>
        <message>
            <source>&quot;%1&quot; is not possible now: %2</source>
            <translation>„%1“ ist jetzt nicht möglich: %2</translation>
        </message>
        <message>
            <source>quoratectl run show lists the options</source>
            <translation>quoratectl run show zeigt, was möglich ist</translation>
        </message>
        <message>
            <source>Asked run %1 to pause</source>
            <translation>Lauf %1 wurde um Anhalten gebeten</translation>
        </message>
        <message>
            <source>Run %1: noted as restored by hand: %2</source>
            <translation>Lauf %1: als von Hand wiederhergestellt vermerkt: %2</translation>
        </message>
        <message>
            <source>The run starts when the maintenance window opens at %1.</source>
            <translation>Der Lauf startet mit dem Beginn des Wartungsfensters (%1).</translation>
        </message>
        <message>
            <source>What to look for: %1</source>
            <translation>Worauf Sie achten: %1</translation>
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
            <source>only if the run is at this step, as run show numbers it</source>
            <translation>nur wenn der Lauf bei diesem Schritt ist, wie run show ihn nummeriert</translation>
        </message>
        <message>
            <source>List the runs</source>
            <translation>Die Läufe auflisten</translation>
        </message>
        <message>
            <source>Show a run, step by step</source>
            <translation>Einen Lauf zeigen, Schritt für Schritt</translation>
        </message>
        <message>
            <source>Resume an existing run</source>
            <translation>Einen Lauf fortsetzen</translation>
        </message>
        <message>
            <source>Pause a run where it is safe</source>
            <translation>Einen Lauf anhalten, wo es sicher ist</translation>
        </message>
        <message>
            <source>End a run; what is open is closed first</source>
            <translation>Einen Lauf beenden; was offen ist, wird zuerst geschlossen</translation>
        </message>
        <message>
            <source>Repeat the step that failed</source>
            <translation>Den fehlgeschlagenen Schritt wiederholen</translation>
        </message>
        <message>
            <source>Skip the current step</source>
            <translation>Den jetzigen Schritt auslassen</translation>
        </message>
        <message>
            <source>Mark the manual step as done</source>
            <translation>Angeben, dass der Schritt von Hand erledigt ist</translation>
        </message>
        <message>
            <source>the value that the step asks for</source>
            <translation>der Wert, nach dem der Schritt fragt</translation>
        </message>
        <message>
            <source>Mark the manual step as not done</source>
            <translation>Angeben, dass der Schritt von Hand nicht erledigt ist</translation>
        </message>
        <message>
            <source>Mark what a run left open as restored by hand</source>
            <translation>Angeben, dass von Hand wiederhergestellt wurde, was ein Lauf offen ließ</translation>
        </message>
        <message>
            <source>Write report.html, report.json and evidence.zip</source>
            <translation>report.html, report.json und evidence.zip schreiben</translation>
        </message>
        <message>
            <source>Name it as NAMESPACE/NAME, not &quot;%1&quot;</source>
            <translation>Nennen Sie es als NAMESPACE/NAME, nicht „%1“</translation>
        </message>
        <message>
            <source>List a cluster's workloads and warnings, if any</source>
            <translation>Die Workloads und Warnungen eines Clusters auflisten, der welche hat</translation>
        </message>
        <message>
            <source>Restart every instance of a workload</source>
            <translation>Jede Instanz eines Workloads neu starten</translation>
        </message>
        <message>
            <source>List services, or the workloads of a cluster that has some</source>
            <translation>Dienste auflisten, oder die Workloads eines Clusters, der welche hat</translation>
        </message>
        <message>
            <source>not asked yet</source>
            <translation>noch nicht gefragt</translation>
        </message>
        <message>
            <source> · practice cluster</source>
            <translation> · Übungscluster</translation>
        </message>
        <message>
            <source>Show the quorum and every node; the exit code is the state</source>
            <translation>Das Quorum und jeden Knoten zeigen; der Exit-Code ist der Zustand</translation>
        </message>
        <message>
            <source>keep showing changes until interrupted</source>
            <translation>Änderungen anzeigen, bis Sie unterbrechen</translation>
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
            <source>Give a file name after -o</source>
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
            <source>Review the commands above, then repeat with --accept-system</source>
            <translation>Prüfen Sie die Befehle oben, und wiederholen Sie den Aufruf mit --accept-system</translation>
        </message>
        <message>
            <source>--setting needs ID=VALUE, not &quot;%1&quot;</source>
            <translation>--setting braucht ID=WERT, nicht „%1“</translation>
        </message>
        <message>
            <source>%1/system.yaml: %2: %3</source>
            <translation>%1/system.yaml: %2: %3</translation>
        </message>
        <message>
            <source>The definition of %1 is valid. It has no procedures yet.</source>
            <translation>Die Definition von %1 ist gültig. Sie hat noch keine Verfahren.</translation>
        </message>
        <message>
            <source>The definition of %1 is valid, and so are its procedures: %2</source>
            <translation>Die Definition von %1 ist gültig, ebenso ihre Verfahren: %2</translation>
        </message>
        <message>
            <source>* Tested only against stand-ins, never against the product itself. Such a cluster starts read-only.</source>
            <translation>* Nur mit Nachbildungen getestet, nie mit dem Produkt selbst. Ein solcher Cluster ist zunächst schreibgeschützt.</translation>
        </message>
        <message>
            <source>  Begin with: quoratectl system try ID HOST</source>
            <translation>  Beginnen Sie mit: quoratectl system try ID HOST</translation>
        </message>
        <message>
            <source>Edit system.yaml in this folder, then run: quoratectl system check %1</source>
            <translation>Bearbeiten Sie system.yaml in diesem Ordner, und führen Sie dann aus: quoratectl system check %1</translation>
        </message>
        <message>
            <source>--repeat needs a number from 0 to %1</source>
            <translation>--repeat braucht eine Zahl von 0 bis %1</translation>
        </message>
        <message>
            <source>The cluster is read-only. First compare the verdict of &quot;quoratectl system try %1 HOST&quot; with the product's own console. To allow changes: quoratectl --cluster %2 cluster read-only off</source>
            <translation>Der Cluster ist schreibgeschützt. Vergleichen Sie zuerst das Ergebnis von &quot;quoratectl system try %1 HOST&quot; mit der Konsole des Produkts. Um Änderungen zu erlauben: quoratectl --cluster %2 cluster read-only off</translation>
        </message>
        <message>
            <source>To connect hosts over SSH, give --system ID and every HOST</source>
            <translation>Um Hosts über SSH zu verbinden, geben Sie --system ID und jeden HOST an</translation>
        </message>
        <message>
            <source>See quoratectl system list</source>
            <translation>Siehe quoratectl system list</translation>
        </message>
        <message>
            <source>--accept-system needs --cluster, because several clusters are known</source>
            <translation>--accept-system braucht --cluster, weil mehrere Cluster bekannt sind</translation>
        </message>
        <message>
            <source>The unfinished run keeps the commands of its plan. To use changed actions, cancel it and plan again.</source>
            <translation>Der unbeendete Lauf behält die Befehle seines Plans. Um geänderte Aktionen zu verwenden, brechen Sie ihn ab und planen Sie neu.</translation>
        </message>
        <message>
            <source>List the system definitions</source>
            <translation>Die Systemdefinitionen auflisten</translation>
        </message>
        <message>
            <source>Create a system definition of your own</source>
            <translation>Eine eigene Systemdefinition anlegen</translation>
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
            <source>Poll one host, and show the raw answers, the result of jq and the verdict</source>
            <translation>Einen Host abfragen und Rohantworten, Ergebnis von jq und Befund zeigen</translation>
        </message>
        <message>
            <source>poll N more times, and print the median time</source>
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
            <source>the CA that signed the hosts' HTTPS certificates</source>
            <translation>die CA, die die HTTPS-Zertifikate der Hosts signiert hat</translation>
        </message>
        <message>
            <source>yes, until </source>
            <translation>ja, bis </translation>
        </message>
        <message>
            <source>NO, other name</source>
            <translation>NEIN, anderer Name</translation>
        </message>
        <message>
            <source>--trusted needs HOST=PATH with one of the servers</source>
            <translation>--trusted braucht HOST=PFAD mit einem der Server</translation>
        </message>
        <message>
            <source>%1 serves %2, issued by %3, until %4, SHA-256 %5</source>
            <translation>%1 liefert %2 aus, ausgestellt von %3, bis %4, SHA-256 %5</translation>
        </message>
        <message>
            <source>Nothing was checked, because that takes at least two servers</source>
            <translation>Es wurde nichts geprüft, weil dafür mindestens zwei Server nötig sind</translation>
        </message>
        <message>
            <source>Choose another folder, or use --yes to replace it</source>
            <translation>Wählen Sie einen anderen Ordner, oder sagen Sie --yes, um sie zu ersetzen</translation>
        </message>
        <message>
            <source>Show which servers trust each other's certificates, and which pairs are missing</source>
            <translation>Zeigen, welche Server den Zertifikaten der anderen vertrauen und welche Paare fehlen</translation>
        </message>
        <message>
            <source>file or folder with what that server trusts (may be repeated)</source>
            <translation>Datei oder Ordner mit dem, was dieser Server vertraut (auch mehrmals)</translation>
        </message>
        <message>
            <source>write each server's certificate there as HOST.crt; other files stay unless you say --yes</source>
            <translation>das Zertifikat jedes Servers dort als HOST.crt schreiben; andere Dateien bleiben, außer mit --yes</translation>
        </message>
        <message>
            <source>upgrade needs --plan FILE, and --yes for your consent</source>
            <translation>upgrade braucht --plan DATEI und --yes für Ihre Zustimmung</translation>
        </message>
        <message>
            <source>The plan is for %1, not for %2</source>
            <translation>Der Plan ist für %1, nicht für %2</translation>
        </message>
        <message>
            <source>Make a plan for this cluster</source>
            <translation>Erstellen Sie einen Plan für diesen Cluster</translation>
        </message>
        <message>
            <source>Carry out a plan</source>
            <translation>Einen Plan ausführen</translation>
        </message>
        <message>
            <source>the plan</source>
            <translation>der Plan</translation>
        </message>
        <message>
            <source>continue despite this warning (may be repeated)</source>
            <translation>trotz dieser Warnung fortfahren (auch mehrmals)</translation>
        </message>
        <message>
            <source>%1 (as the cluster reports them)</source>
            <translation>%1 (wie der Cluster sie meldet)</translation>
        </message>
        <message>
            <source>%1 (assumed; there may be more)</source>
            <translation>%1 (angenommen; es kann weitere geben)</translation>
        </message>
        <message>
            <source>Give either the nodes or --withdraw</source>
            <translation>Geben Sie entweder die Knoten oder --withdraw an</translation>
        </message>
        <message>
            <source>If you know that etcd has no other members, confirm them: quoratectl --cluster %1 cluster voters %2</source>
            <translation>Wenn Sie wissen, dass etcd keine weiteren Mitglieder hat, bestätigen Sie sie: quoratectl --cluster %1 cluster voters %2</translation>
        </message>
        <message>
            <source>Show who votes, or confirm that these nodes are all the voters</source>
            <translation>Die Stimmberechtigten anzeigen oder bestätigen, dass diese Knoten alle sind</translation>
        </message>
        <message>
            <source>withdraw the confirmation</source>
            <translation>die Bestätigung zurückziehen</translation>
        </message>
        <message>
            <source>Users connect directly to the cluster.</source>
            <translation>Benutzer kommen direkt zum Cluster.</translation>
        </message>
        <message>
            <source>Users connect via %1.</source>
            <translation>Benutzer kommen über %1.</translation>
        </message>
        <message>
            <source>Put the cluster behind a web server, or show which one is in use</source>
            <translation>Den Cluster hinter einen Webserver stellen, oder zeigen, über welchen Benutzer kommen</translation>
        </message>
    </context>
    <context>
        <name>procedures</name>
        <message>
            <source>CipherTrust Manager, online in place (practice)</source>
            <translation>CipherTrust Manager, online und an Ort und Stelle (Übung)</translation>
        </message>
        <message>
            <source>The cluster serves throughout. The first node locks the shared database for under 30 s, when any node may answer with errors; clients of the node being upgraded must do without it for 10 minutes or more.</source>
            <translation>Der Cluster bleibt durchgehend in Betrieb. Der erste Knoten sperrt die gemeinsame Datenbank für weniger als 30 s; in dieser Zeit kann jeder Knoten mit Fehlern antworten. Clients des Knotens, der gerade aktualisiert wird, müssen 10 Minuten oder länger ohne ihn auskommen.</translation>
        </message>
        <message>
            <source>Until the first node has installed the package nothing needs to be undone. After that there is no way back for a cluster but to build it anew on the old version and restore the backup taken by this run; a backup of the new version can never be restored on the old one.</source>
            <translation>Bis der erste Knoten das Paket installiert hat, muss nichts zurückgenommen werden. Danach gibt es für einen Cluster keinen Weg zurück, außer ihn auf der alten Version neu aufzubauen und die Sicherung dieses Laufs wiederherzustellen; eine Sicherung der neuen Version lässt sich nie auf der alten wiederherstellen.</translation>
        </message>
        <message>
            <source>Every node is up and operating normally</source>
            <translation>Jeder Knoten läuft und arbeitet normal</translation>
        </message>
        <message>
            <source>Put it right first; remove obsolete members before anything else.</source>
            <translation>Bringen Sie das zuerst in Ordnung; entfernen Sie vor allem anderen überflüssige Mitglieder.</translation>
        </message>
        <message>
            <source>One node may leave</source>
            <translation>Ein Knoten ist entbehrlich</translation>
        </message>
        <message>
            <source>Bring back the nodes that are missing, or lower the reserve.</source>
            <translation>Bringen Sie die fehlenden Knoten zurück oder senken Sie die Reserve.</translation>
        </message>
        <message>
            <source>Remove obsolete members and re-join those that are not active.</source>
            <translation>Entfernen Sie überflüssige Mitglieder und nehmen Sie nicht aktive neu auf.</translation>
        </message>
        <message>
            <source>Nothing else is at work on the cluster</source>
            <translation>Sonst arbeitet nichts am Cluster</translation>
        </message>
        <message>
            <source>Wait until the other work has ended.</source>
            <translation>Warten Sie, bis die andere Arbeit beendet ist.</translation>
        </message>
        <message>
            <source>Read the node's own message and put it right before going on.</source>
            <translation>Lesen Sie die Meldung des Knotens und bringen Sie das in Ordnung, bevor Sie weitermachen.</translation>
        </message>
        <message>
            <source>What was installed last was verified</source>
            <translation>Das zuletzt Installierte wurde geprüft</translation>
        </message>
        <message>
            <source>Do not install over it; ask the vendor.</source>
            <translation>Installieren Sie nicht darüber; fragen Sie den Hersteller.</translation>
        </message>
        <message>
            <source>One minor version at a time, by a tested path</source>
            <translation>Eine Nebenversion nach der anderen, auf einem getesteten Weg</translation>
        </message>
        <message>
            <source>Upgrade the whole cluster to the minor version in between first.</source>
            <translation>Aktualisieren Sie zuerst den ganzen Cluster auf die Nebenversion dazwischen.</translation>
        </message>
        <message>
            <source>The package lies on every node, verified</source>
            <translation>Das Paket liegt geprüft auf jedem Knoten</translation>
        </message>
        <message>
            <source>Stage the package again; it must have the same SHA-256 on every node.</source>
            <translation>Stellen Sie das Paket noch einmal bereit; es muss auf jedem Knoten denselben SHA-256 haben.</translation>
        </message>
        <message>
            <source>12 GB are free beside the package</source>
            <translation>12 GB sind neben dem Paket frei</translation>
        </message>
        <message>
            <source>Free space on the node, for example by removing old packages, backups and logs.</source>
            <translation>Schaffen Sie Platz auf dem Knoten, etwa indem Sie alte Pakete, Sicherungen und Protokolle entfernen.</translation>
        </message>
        <message>
            <source>Backup and backup key are downloaded</source>
            <translation>Sicherung und Schlüssel sind heruntergeladen</translation>
        </message>
        <message>
            <source>Take the backup again; without its key it cannot be read.</source>
            <translation>Erstellen Sie die Sicherung noch einmal; ohne ihren Schlüssel ist sie nicht lesbar.</translation>
        </message>
        <message>
            <source>The number of voters is odd</source>
            <translation>Die Zahl der Stimmberechtigten ist ungerade</translation>
        </message>
        <message>
            <source>Add or remove a node after the upgrade.</source>
            <translation>Fügen Sie nach dem Upgrade einen Knoten hinzu oder entfernen Sie einen.</translation>
        </message>
        <message>
            <source>Expected when an upgrade is taken up again; finish it soon, mixed versions misbehave.</source>
            <translation>Zu erwarten, wenn ein Upgrade wieder aufgenommen wird; beenden Sie es bald, denn gemischte Versionen führen zu Fehlern.</translation>
        </message>
        <message>
            <source>Take and download a backup and its key</source>
            <translation>Sicherung mit Schlüssel erstellen und herunterladen</translation>
        </message>
        <message>
            <source>Check the cluster again</source>
            <translation>Cluster erneut prüfen</translation>
        </message>
        <message>
            <source>May the node leave?</source>
            <translation>Ist der Knoten entbehrlich?</translation>
        </message>
        <message>
            <source>Install the package</source>
            <translation>Paket installieren</translation>
        </message>
        <message>
            <source>Look again right before the restart</source>
            <translation>Direkt vor dem Neustart noch einmal nachsehen</translation>
        </message>
        <message>
            <source>Restart the node</source>
            <translation>Knoten neu starten</translation>
        </message>
        <message>
            <source>Wait until the node operates normally</source>
            <translation>Warten, bis der Knoten normal arbeitet</translation>
        </message>
        <message>
            <source>Wait until all nodes are ready</source>
            <translation>Warten, bis alle Knoten bereit sind</translation>
        </message>
        <message>
            <source>Kubernetes node maintenance, one node at a time</source>
            <translation>Wartung von Kubernetes-Knoten, ein Knoten nach dem anderen</translation>
        </message>
        <message>
            <source>Pods move from the node to others; how much of that users notice is decided by the workloads and their disruption budgets.</source>
            <translation>Pods ziehen vom Knoten auf andere um; wie viel Benutzer davon merken, entscheiden die Workloads und ihre Disruption Budgets.</translation>
        </message>
        <message>
            <source>Until the work on a node begins, uncordoning it undoes everything but the moved pods. What was done on the node is for whoever did it to undo.</source>
            <translation>Bis die Arbeit an einem Knoten beginnt, nimmt das Entsperren alles zurück außer den umgezogenen Pods. Was am Knoten getan wurde, muss zurücknehmen, wer es getan hat.</translation>
        </message>
        <message>
            <source>What is to be done on each node</source>
            <translation>Was auf jedem Knoten zu tun ist</translation>
        </message>
        <message>
            <source>Do your work on {node}; restart it if the work needs that.</source>
            <translation>Erledigen Sie Ihre Arbeit an {node}; starten Sie ihn neu, wenn die Arbeit das braucht.</translation>
        </message>
        <message>
            <source>A command to run on each node instead</source>
            <translation>Stattdessen ein Befehl, der auf jedem Knoten ausgeführt wird</translation>
        </message>
        <message>
            <source>Also delete pods that nothing starts again elsewhere</source>
            <translation>Auch Pods löschen, die nichts an anderer Stelle neu startet</translation>
        </message>
        <message>
            <source>Also delete pods whose data on the node (emptyDir) is lost</source>
            <translation>Auch Pods löschen, deren Daten auf dem Knoten (emptyDir) verloren gehen</translation>
        </message>
        <message>
            <source>Time for each pod to end, in place of what it asks for</source>
            <translation>Zeit zum Beenden für jeden Pod, statt der von ihm verlangten</translation>
        </message>
        <message>
            <source>Time for the whole drain of a node</source>
            <translation>Zeit für das ganze Räumen eines Knotens</translation>
        </message>
        <message>
            <source>10 min</source>
            <translation>10 min</translation>
        </message>
        <message>
            <source>A node takes no new work (cordoned)</source>
            <translation>Ein Knoten nimmt keine neue Arbeit an (gesperrt)</translation>
        </message>
        <message>
            <source>Every control-plane node is ready</source>
            <translation>Jeder Control-Plane-Knoten ist bereit</translation>
        </message>
        <message>
            <source>Bring the node back first; maintenance may only begin, and go on, with every control-plane node ready.</source>
            <translation>Bringen Sie den Knoten zuerst zurück; die Wartung darf nur beginnen und weitergehen, wenn jeder Control-Plane-Knoten bereit ist.</translation>
        </message>
        <message>
            <source>Look at the network between the nodes; wait until each names the same members.</source>
            <translation>Sehen Sie sich das Netzwerk zwischen den Knoten an; warten Sie, bis jeder dieselben Mitglieder nennt.</translation>
        </message>
        <message>
            <source>Wait until the other work has ended, and uncordon what was left cordoned.</source>
            <translation>Warten Sie, bis die andere Arbeit beendet ist, und entsperren Sie, was gesperrt blieb.</translation>
        </message>
        <message>
            <source>Add or remove a control-plane node after the maintenance.</source>
            <translation>Fügen Sie nach der Wartung einen Control-Plane-Knoten hinzu oder entfernen Sie einen.</translation>
        </message>
        <message>
            <source>Let the node take no new work</source>
            <translation>Knoten keine neue Arbeit annehmen lassen</translation>
        </message>
        <message>
            <source>Move its pods to other nodes</source>
            <translation>Seine Pods auf andere Knoten verlagern</translation>
        </message>
        <message>
            <source>Look again right before the work</source>
            <translation>Direkt vor der Arbeit noch einmal nachsehen</translation>
        </message>
        <message>
            <source>Do your work on the node</source>
            <translation>Ihre Arbeit am Knoten erledigen</translation>
        </message>
        <message>
            <source>Is the work on {node} done, and the node switched on again?</source>
            <translation>Ist die Arbeit an {node} erledigt und der Knoten wieder eingeschaltet?</translation>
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
            <source>Did the command on {node} end without an error, and is the node switched on again?</source>
            <translation>Endete der Befehl auf {node} ohne Fehler, und ist der Knoten wieder eingeschaltet?</translation>
        </message>
        <message>
            <source>Wait until the node is back</source>
            <translation>Warten, bis der Knoten zurück ist</translation>
        </message>
        <message>
            <source>Let the node take work again</source>
            <translation>Knoten wieder Arbeit annehmen lassen</translation>
        </message>
        <message>
            <source>Be sure of the node before the next one</source>
            <translation>Sicherstellen, dass der Knoten stabil ist, bevor der nächste kommt</translation>
        </message>
        <message>
            <source>MSS appliance, one node at a time (practice)</source>
            <translation>MSS-Appliance, ein Knoten nach dem anderen (Übung)</translation>
        </message>
        <message>
            <source>Users cannot work with the cluster from the first node to the end of the update; plan a maintenance window.</source>
            <translation>Benutzer können vom ersten Knoten bis zum Ende der Aktualisierung nicht mit dem Cluster arbeiten; planen Sie ein Wartungsfenster.</translation>
        </message>
        <message>
            <source>Until the first node has installed the package nothing needs to be undone. After that the only way back is the snapshot of each machine taken before; a node is never set back to an older version on its own.</source>
            <translation>Bis der erste Knoten das Paket installiert hat, muss nichts zurückgenommen werden. Danach führt nur der vorher erstellte Snapshot jeder Maschine zurück; ein einzelner Knoten wird nie auf eine ältere Version zurückgesetzt.</translation>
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
            <source>Bring the node back first; the update may only begin, and go on, with every node ready.</source>
            <translation>Bringen Sie den Knoten zuerst zurück; die Aktualisierung darf nur beginnen und weitergehen, wenn jeder Knoten bereit ist.</translation>
        </message>
        <message>
            <source>Look at the network between the nodes; wait until each names the same members and the same leader.</source>
            <translation>Sehen Sie sich das Netzwerk zwischen den Knoten an; warten Sie, bis jeder dieselben Mitglieder und denselben Leader nennt.</translation>
        </message>
        <message>
            <source>Wait until the other work has ended; switch off automatic updates.</source>
            <translation>Warten Sie, bis die andere Arbeit beendet ist; schalten Sie automatische Aktualisierungen aus.</translation>
        </message>
        <message>
            <source>No activation file is obsolete</source>
            <translation>Keine Aktivierungsdatei ist veraltet</translation>
        </message>
        <message>
            <source>Remove the older files (Products &amp; services); left in place they can cut users off after the upgrade.</source>
            <translation>Entfernen Sie die älteren Dateien (Produkte &amp; Dienste); bleiben sie liegen, können sie nach dem Upgrade Benutzer abschneiden.</translation>
        </message>
        <message>
            <source>Repair the node or set it back to its snapshot; do not install over it.</source>
            <translation>Reparieren Sie den Knoten oder setzen Sie ihn auf seinen Snapshot zurück; installieren Sie nicht darüber.</translation>
        </message>
        <message>
            <source>The step between the versions is supported</source>
            <translation>Der Schritt zwischen den Versionen wird unterstützt</translation>
        </message>
        <message>
            <source>Upgrade to a version in between first.</source>
            <translation>Aktualisieren Sie zuerst auf eine Version dazwischen.</translation>
        </message>
        <message>
            <source>Enough disk space for the installation</source>
            <translation>Genug Plattenplatz für die Installation</translation>
        </message>
        <message>
            <source>Free space on the node, for example by removing old packages and logs.</source>
            <translation>Schaffen Sie Platz auf dem Knoten, etwa indem Sie alte Pakete und Protokolle entfernen.</translation>
        </message>
        <message>
            <source>Add or remove a node after the update.</source>
            <translation>Fügen Sie nach der Aktualisierung einen Knoten hinzu oder entfernen Sie einen.</translation>
        </message>
        <message>
            <source>Expected when an update is taken up again; otherwise find out why.</source>
            <translation>Zu erwarten, wenn eine Aktualisierung wieder aufgenommen wird; finden Sie sonst heraus, warum.</translation>
        </message>
        <message>
            <source>Snapshots of the machines were taken</source>
            <translation>Snapshots der Maschinen wurden erstellt</translation>
        </message>
        <message>
            <source>Take a snapshot of every machine; it is the only way back.</source>
            <translation>Erstellen Sie einen Snapshot jeder Maschine; er ist der einzige Weg zurück.</translation>
        </message>
        <message>
            <source>Look for online updates</source>
            <translation>Nach Online-Aktualisierungen suchen</translation>
        </message>
        <message>
            <source>Drain the node</source>
            <translation>Knoten räumen</translation>
        </message>
        <message>
            <source>Install the online updates</source>
            <translation>Online-Aktualisierungen installieren</translation>
        </message>
        <message>
            <source>Let the node work again</source>
            <translation>Knoten wieder arbeiten lassen</translation>
        </message>
        <message>
            <source>Look for online updates again</source>
            <translation>Erneut nach Online-Aktualisierungen suchen</translation>
        </message>
        <message>
            <source>May the node leave again?</source>
            <translation>Ist der Knoten noch einmal entbehrlich?</translation>
        </message>
        <message>
            <source>Install the new updates</source>
            <translation>Neue Aktualisierungen installieren</translation>
        </message>
        <message>
            <source>Start SSH on one node</source>
            <translation>SSH auf einem Knoten starten</translation>
        </message>
        <message>
            <source>Stop SSH again</source>
            <translation>SSH wieder stoppen</translation>
        </message>
        <message>
            <source>MSS before 14, one server at a time (practice)</source>
            <translation>MSS vor 14, ein Server nach dem anderen (Übung)</translation>
        </message>
        <message>
            <source>Users of a server cannot work with it while it is upgraded. From the first server to the last, what is changed on one of them does not reach the others.</source>
            <translation>Wer mit einem Server arbeitet, kann das nicht, während er aktualisiert wird. Vom ersten Server bis zum letzten erreicht, was auf einem geändert wird, die anderen nicht.</translation>
        </message>
        <message>
            <source>Until the first server has installed the package, putting the replication together again undoes everything. After that the only way back is the snapshot of each machine taken before.</source>
            <translation>Bis der erste Server das Paket installiert hat, macht das Wiedereinrichten der Replikation alles rückgängig. Danach ist der einzige Weg zurück der zuvor erstellte Snapshot jeder Maschine.</translation>
        </message>
        <message>
            <source>The replication is taken apart</source>
            <translation>Die Replikation ist aufgelöst</translation>
        </message>
        <message>
            <source>Every server is ready</source>
            <translation>Jeder Server ist bereit</translation>
        </message>
        <message>
            <source>Bring the server back first; the upgrade may only begin, and go on, with every server ready.</source>
            <translation>Bringen Sie zuerst den Server zurück; das Upgrade darf nur beginnen und weitergehen, wenn jeder Server bereit ist.</translation>
        </message>
        <message>
            <source>One server may leave</source>
            <translation>Ein Server darf fehlen</translation>
        </message>
        <message>
            <source>Bring back the servers that are missing, or lower the reserve.</source>
            <translation>Bringen Sie die fehlenden Server zurück, oder verringern Sie die Reserve.</translation>
        </message>
        <message>
            <source>The servers agree on who belongs together</source>
            <translation>Die Server sind sich einig, wer zusammengehört</translation>
        </message>
        <message>
            <source>Look at the network between the servers.</source>
            <translation>Sehen Sie sich das Netzwerk zwischen den Servern an.</translation>
        </message>
        <message>
            <source>Nothing else is at work on the servers</source>
            <translation>Nichts anderes arbeitet an den Servern</translation>
        </message>
        <message>
            <source>No server reports an error</source>
            <translation>Kein Server meldet einen Fehler</translation>
        </message>
        <message>
            <source>Read the server's own message and put it right before going on.</source>
            <translation>Lesen Sie die Meldung des Servers und beheben Sie die Ursache, bevor Sie weitermachen.</translation>
        </message>
        <message>
            <source>Repair the server or set it back to its snapshot; do not install over it.</source>
            <translation>Reparieren Sie den Server oder setzen Sie ihn auf seinen Snapshot zurück; installieren Sie nicht darüber.</translation>
        </message>
        <message>
            <source>The package lies on every server, verified</source>
            <translation>Das Paket liegt geprüft auf jedem Server</translation>
        </message>
        <message>
            <source>Stage the package again; it must have the same SHA-256 on every server.</source>
            <translation>Stellen Sie das Paket noch einmal bereit; es muss auf jedem Server denselben SHA-256 haben.</translation>
        </message>
        <message>
            <source>Free space on the server, for example by removing old packages and logs.</source>
            <translation>Schaffen Sie Platz auf dem Server, etwa indem Sie alte Pakete und Protokolle entfernen.</translation>
        </message>
        <message>
            <source>All servers run the same version</source>
            <translation>Alle Server haben dieselbe Version</translation>
        </message>
        <message>
            <source>Expected when an upgrade is taken up again; otherwise find out why.</source>
            <translation>Zu erwarten, wenn ein Upgrade wieder aufgenommen wird; sonst finden Sie heraus, warum.</translation>
        </message>
        <message>
            <source>Take the replication apart, the replicas first</source>
            <translation>Replikation auflösen, die Replikate zuerst</translation>
        </message>
        <message>
            <source>Check the servers again</source>
            <translation>Server erneut prüfen</translation>
        </message>
        <message>
            <source>May the server leave?</source>
            <translation>Darf der Server fehlen?</translation>
        </message>
        <message>
            <source>Drain the server</source>
            <translation>Server räumen</translation>
        </message>
        <message>
            <source>Restart the server</source>
            <translation>Server neu starten</translation>
        </message>
        <message>
            <source>Let the server work again</source>
            <translation>Server wieder arbeiten lassen</translation>
        </message>
        <message>
            <source>Wait until the server is back</source>
            <translation>Warten, bis der Server zurück ist</translation>
        </message>
        <message>
            <source>Wait until all servers are ready</source>
            <translation>Warten, bis alle Server bereit sind</translation>
        </message>
        <message>
            <source>Put the replication together again, the primary first</source>
            <translation>Replikation wieder einrichten, den Primärserver zuerst</translation>
        </message>
    </context>
    <context>
        <name>systems</name>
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
            <source>How long a node must stay healthy before the run continues (at least 10 s)</source>
            <translation>Wie lange ein Knoten stabil laufen muss, bevor der Lauf fortfährt (mindestens 10 s)</translation>
        </message>
        <message>
            <source>2 min</source>
            <translation>2 min</translation>
        </message>
        <message>
            <source>Only a single appliance that is not in a cluster can be downgraded.</source>
            <translation>Ein Downgrade ist nur für eine einzelne Appliance möglich, die zu keinem Cluster gehört.</translation>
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
            <source>Correct the error that the node reports.</source>
            <translation>Beheben Sie den Fehler, den der Knoten meldet.</translation>
        </message>
        <message>
            <source>The upgrade path is supported</source>
            <translation>Der Upgradepfad wird unterstützt</translation>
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
            <source>Take the backup again.</source>
            <translation>Erstellen Sie die Sicherung erneut.</translation>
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
            <source>If the output of ks_downgrade.sh asks for a reboot, reboot {first-node} now. Then sign in to the web console with the factory password, and create the account that Quorate uses again, with its former password. If the appliance has a new certificate, connect it again in Quorate and accept that certificate.</source>
            <translation>Wenn die Ausgabe von ks_downgrade.sh einen Neustart verlangt, starten Sie {first-node} jetzt neu. Melden Sie sich dann mit dem Werkspasswort an der Webkonsole an, und legen Sie das von Quorate verwendete Konto mit seinem bisherigen Passwort wieder an. Wenn die Appliance ein neues Zertifikat hat, verbinden Sie sie in Quorate erneut und nehmen Sie dieses Zertifikat an.</translation>
        </message>
        <message>
            <source>Can the account that Quorate uses sign in again?</source>
            <translation>Kann sich das von Quorate verwendete Konto wieder anmelden?</translation>
        </message>
        <message>
            <source>The web console shows version {target-version}.</source>
            <translation>Die Webkonsole zeigt die Version {target-version}.</translation>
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
            <translation>Bis cmupdate upgrade startet, ist nichts rückgängig zu machen. Danach erfordert die Rückkehr ein Zurücksetzen auf Werkseinstellungen, ein Upgrade auf die alte Version und die Wiederherstellung der Sicherung dieses Laufs. Eine Sicherung der neuen Version kann auf der alten nicht wiederhergestellt werden.</translation>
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
            <source>This method is for a cluster of two or more nodes.</source>
            <translation>Diese Methode ist für Cluster mit mindestens zwei Knoten.</translation>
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
            <source>Download cmupdate for your operating system and the archive of version {target-version} from the Thales support portal. Rename the program to cmupdate, and run it once with full privileges. On macOS, you may have to allow it under Security &amp; Privacy. It needs the ssh command (Windows 10 or later; PuTTY does not work), so log in once as ksadmin to each of these nodes and accept its host key: {nodes}</source>
            <translation>Laden Sie cmupdate für Ihr Betriebssystem und das Archiv der Version {target-version} aus dem Supportportal von Thales herunter. Benennen Sie das Programm in cmupdate um, und führen Sie es einmal mit vollen Rechten aus. Unter macOS müssen Sie es möglicherweise unter „Sicherheit &amp; Datenschutz“ erlauben. Es benötigt den Befehl ssh (ab Windows 10; PuTTY funktioniert nicht). Melden Sie sich daher an jedem dieser Knoten einmal als ksadmin an, und nehmen Sie seinen Hostschlüssel an: {nodes}</translation>
        </message>
        <message>
            <source>Does cmupdate run, and does ssh know every node?</source>
            <translation>Läuft cmupdate, und kennt ssh jeden Knoten?</translation>
        </message>
        <message>
            <source>cmupdate lists the commands prepare and upgrade.</source>
            <translation>cmupdate nennt die Befehle prepare und upgrade.</translation>
        </message>
        <message>
            <source>Run cmupdate prepare</source>
            <translation>cmupdate prepare ausführen</translation>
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
            <source>Before you answer y, check that cmupdate lists exactly these nodes: {nodes}. Its log is in the current folder.</source>
            <translation>Prüfen Sie vor der Antwort y, ob cmupdate genau diese Knoten nennt: {nodes}. Sein Protokoll liegt im aktuellen Ordner.</translation>
        </message>
        <message>
            <source>Check that the archive is on the node</source>
            <translation>Prüfen, ob das Archiv auf dem Knoten liegt</translation>
        </message>
        <message>
            <source>Check the cluster</source>
            <translation>Cluster prüfen</translation>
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
            <source>Use the same KEY and ARCHIVE as before. cmupdate switches off the REST API, upgrades every node, and switches the API on again. Run: cmupdate upgrade --identities KEY --nodes {first-address} --file ARCHIVE --all</source>
            <translation>Verwenden Sie KEY und ARCHIVE wie zuvor. cmupdate schaltet die REST-API ab, aktualisiert jeden Knoten und schaltet die API wieder ein. Führen Sie aus: cmupdate upgrade --identities KEY --nodes {first-address} --file ARCHIVE --all</translation>
        </message>
        <message>
            <source>Has cmupdate upgrade finished?</source>
            <translation>Ist cmupdate upgrade beendet?</translation>
        </message>
        <message>
            <source>Before you answer y, check that cmupdate lists exactly these nodes: {nodes}.</source>
            <translation>Prüfen Sie vor der Antwort y, ob cmupdate genau diese Knoten nennt: {nodes}.</translation>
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
            <source>The cluster serves throughout, but clients must cope without each node for 10 minutes or more. The first node locks the shared database for up to 30 seconds, during which any node may answer slowly or with errors. Nodes of different versions behave differently, so finish the run without long pauses.</source>
            <translation>Der Cluster bleibt durchgehend verfügbar, aber die Clients müssen mindestens 10 Minuten ohne den jeweiligen Knoten auskommen. Der erste Knoten sperrt die gemeinsame Datenbank bis zu 30 Sekunden lang; in dieser Zeit kann jeder Knoten langsam oder mit Fehlern antworten. Knoten verschiedener Versionen verhalten sich unterschiedlich; beenden Sie den Lauf daher ohne lange Pausen.</translation>
        </message>
        <message>
            <source>Nothing has to be undone until ks_upgrade.sh starts. After that, going back means a factory reset, an upgrade to the old version, and a restore of the backup that this run took. A backup of the new version cannot be restored on the old one.</source>
            <translation>Bis ks_upgrade.sh startet, ist nichts rückgängig zu machen. Danach erfordert die Rückkehr ein Zurücksetzen auf Werkseinstellungen, ein Upgrade auf die alte Version und die Wiederherstellung der Sicherung dieses Laufs. Eine Sicherung der neuen Version kann auf der alten nicht wiederhergestellt werden.</translation>
        </message>
        <message>
            <source>The cluster stays available without one node</source>
            <translation>Der Cluster bleibt ohne einen Knoten verfügbar</translation>
        </message>
        <message>
            <source>Bring back the missing nodes, or lower the reserve.</source>
            <translation>Holen Sie die fehlenden Knoten zurück, oder senken Sie die Reserve.</translation>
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
            <source>Check that the node may leave</source>
            <translation>Prüfen, ob der Knoten außer Betrieb gehen darf</translation>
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
            <source>Check the cluster one last time</source>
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
            <translation>Bis ks_upgrade.sh startet, baut ein Abbruch den Cluster auf der alten Version wieder auf. Danach kann ein Knoten erst nach seinem Upgrade beitreten, und die Rückkehr erfordert ein Zurücksetzen auf Werkseinstellungen und die Wiederherstellung der Sicherung dieses Laufs.</translation>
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
            <source>Record the node's addresses</source>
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
            <source>Path of the client certificate's key on the nodes (for TLS)</source>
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
            <source>1 min</source>
            <translation>1 min</translation>
        </message>
        <message>
            <source>Repair the nodes that are not ready before you continue.</source>
            <translation>Reparieren Sie die Knoten, die nicht bereit sind, bevor Sie fortfahren.</translation>
        </message>
        <message>
            <source>Every node has 1 GB of free disk space</source>
            <translation>Jeder Knoten hat 1 GB freien Plattenplatz</translation>
        </message>
        <message>
            <source>Free some disk space on the node.</source>
            <translation>Schaffen Sie Plattenplatz auf dem Knoten.</translation>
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
            <source>Check that a restart keeps the version</source>
            <translation>Prüfen, ob ein Neustart die Version beibehält</translation>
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
            <translation>Jeder Knoten hat 200 MB freien Plattenplatz</translation>
        </message>
        <message>
            <source>A snapshot is downloaded before the first change</source>
            <translation>Vor der ersten Änderung wird ein Snapshot heruntergeladen</translation>
        </message>
        <message>
            <source>Take the snapshot again.</source>
            <translation>Erstellen Sie den Snapshot erneut.</translation>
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
            <source>Virtual address (by default the first one in keepalived's configuration)</source>
            <translation>Virtuelle Adresse (Vorgabe: die erste in der Konfiguration von keepalived)</translation>
        </message>
        <message>
            <source>URL at the virtual address that this computer must be able to reach (optional)</source>
            <translation>URL an der virtuellen Adresse, die dieser Computer erreichen muss (optional)</translation>
        </message>
        <message>
            <source>Path of keepalived's configuration on the nodes</source>
            <translation>Pfad der Konfiguration von keepalived auf den Knoten</translation>
        </message>
        <message>
            <source>Patch the operating system of a keepalived pair and reboot</source>
            <translation>Betriebssystem eines keepalived-Paars aktualisieren und neu starten</translation>
        </message>
        <message>
            <source>The virtual address moves to the other node, which interrupts service for about a second and breaks open connections. While one node is out, there is no standby. HAProxy itself is held at its current version.</source>
            <translation>Die virtuelle Adresse wechselt zum anderen Knoten. Das unterbricht den Dienst etwa eine Sekunde lang und trennt offene Verbindungen. Während ein Knoten außer Betrieb ist, gibt es kein Standby. HAProxy selbst bleibt auf seiner aktuellen Version.</translation>
        </message>
        <message>
            <source>30 s</source>
            <translation>30 s</translation>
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
            <source>The virtual address moves to the other node, which interrupts service for about a second and breaks open connections. While one node is out, there is no standby.</source>
            <translation>Die virtuelle Adresse wechselt zum anderen Knoten. Das unterbricht den Dienst etwa eine Sekunde lang und trennt offene Verbindungen. Während ein Knoten außer Betrieb ist, gibt es kein Standby.</translation>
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
            <translation>Bis der erste Server die neue Version installiert, startet ein Abbruch alles wieder. Danach ist die Rückkehr nur möglich, indem Sie die alte Version neu installieren und die Datenbank und die Einstellungsdateien wiederherstellen.</translation>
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
            <source>Log in on the server's console or in your open terminal, run &quot;service ssh-server-g3 start&quot;, and resume the run. Once Quorate has reconnected, run &quot;service ssh-server-g3 stop&quot; there again.</source>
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
            <source>Remove every hotfix from every server. For version 2, the vendor's support has to tell you how.</source>
            <translation>Entfernen Sie jeden Hotfix von jedem Server. Für Version 2 erfahren Sie das Vorgehen vom Support des Herstellers.</translation>
        </message>
        <message>
            <source>Are all hotfixes removed?</source>
            <translation>Sind alle Hotfixes entfernt?</translation>
        </message>
        <message>
            <source>The page System &gt; Hotfixes Applied lists nothing.</source>
            <translation>Die Seite System &gt; Hotfixes Applied ist leer.</translation>
        </message>
        <message>
            <source>Log in through the second SSH server</source>
            <translation>Über den zweiten SSH-Server anmelden</translation>
        </message>
        <message>
            <source>Open a second way into {node}</source>
            <translation>Zweiten Zugang zu {node} öffnen</translation>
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
            <source>Copy Oracle's time zone file</source>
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
            <source>Check the servers</source>
            <translation>Server prüfen</translation>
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
            <source>On Settings &gt; General &gt; Backend, change Maximum processes from {max-processes} to 0 and click Apply.</source>
            <translation>Ändern Sie unter Settings &gt; General &gt; Backend den Wert Maximum processes von {max-processes} auf 0, und klicken Sie auf Apply.</translation>
        </message>
        <message>
            <source>Is Maximum processes 0?</source>
            <translation>Steht Maximum processes auf 0?</translation>
        </message>
        <message>
            <source>The page still shows 0 after you reload it.</source>
            <translation>Die Seite zeigt auch nach dem Neuladen 0.</translation>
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
            <source>Open the list of jobs. A cancellation can take a minute. If jobs remain, run &quot;ssh-mgr-client cancel-jobs&quot; yourself.</source>
            <translation>Öffnen Sie die Liste der Jobs. Ein Abbruch kann eine Minute dauern. Wenn Jobs übrig bleiben, führen Sie &quot;ssh-mgr-client cancel-jobs&quot; selbst aus.</translation>
        </message>
        <message>
            <source>Have all jobs ended?</source>
            <translation>Sind alle Jobs beendet?</translation>
        </message>
        <message>
            <source>No job is pending, queued or running.</source>
            <translation>Kein Job steht aus, wartet oder läuft.</translation>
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
            <source>End the processes that are left</source>
            <translation>Verbliebene Prozesse beenden</translation>
        </message>
        <message>
            <source>Back up the database</source>
            <translation>Datenbank sichern</translation>
        </message>
        <message>
            <source>Key Manager is stopped. Back up its database now with the database's own tools; you cannot roll back without this backup. If the servers are virtual machines, this is also the time for snapshots. Quorate downloads the settings files next.</source>
            <translation>Key Manager ist angehalten. Sichern Sie jetzt seine Datenbank mit deren eigenen Werkzeugen; ohne diese Sicherung gibt es keine Rückkehr. Wenn die Server virtuelle Maschinen sind, ist dies auch der Zeitpunkt für Snapshots. Als Nächstes lädt Quorate die Einstellungsdateien herunter.</translation>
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
            <source>The services start next. All servers, all User Portals and the database must be on the same version. Upgrade the User Portals now, if you have any. If you cancelled the run, first finish the upgrade by hand on every server, or reinstall the old version and restore the backups.</source>
            <translation>Als Nächstes starten die Dienste. Alle Server, alle User Portals und die Datenbank müssen dieselbe Version haben. Aktualisieren Sie jetzt die User Portals, falls vorhanden. Wenn Sie den Lauf abgebrochen haben, schließen Sie zuerst das Upgrade auf jedem Server von Hand ab, oder installieren Sie die alte Version neu und stellen Sie die Sicherungen wieder her.</translation>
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
            <source>On Settings &gt; General &gt; Backend, set Maximum processes to {max-processes} and click Apply.</source>
            <translation>Setzen Sie unter Settings &gt; General &gt; Backend den Wert Maximum processes auf {max-processes}, und klicken Sie auf Apply.</translation>
        </message>
        <message>
            <source>Is Maximum processes {max-processes} again?</source>
            <translation>Steht Maximum processes wieder auf {max-processes}?</translation>
        </message>
        <message>
            <source>The page still shows {max-processes} after you reload it.</source>
            <translation>Die Seite zeigt auch nach dem Neuladen {max-processes}.</translation>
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
            <source>Plan the follow-up work</source>
            <translation>Nacharbeiten planen</translation>
        </message>
        <message>
            <source>Key Manager is upgraded. The new features need two optional tasks on the managed hosts: upgrade the agents, and replace /etc/sudoers.d/ukm. Keep a copy of that file, take the template for the host's platform from /opt/sshmgr/examples/sudoers, and enter the management account in its User_Alias line.</source>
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
            <source>The servers keep running. The master's sessions, access control and security settings overwrite those of the slaves.</source>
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
            <source>Every server answers</source>
            <translation>Jeder Server antwortet</translation>
        </message>
        <message>
            <source>Start the servers that do not answer.</source>
            <translation>Starten Sie die Server, die nicht antworten.</translation>
        </message>
        <message>
            <source>Make the master {node} trust the slaves</source>
            <translation>Den Master {node} den Slaves vertrauen lassen</translation>
        </message>
        <message>
            <source>Open Security Setup &gt; Certificates and view the trusted certificate list. If it has the CA that issued a slave's certificate, verify that CA's expiry date, subject and issuer. Otherwise, save the slave's certificate as a .crt file with Quorate's trust matrix or a browser, and copy it to MSSData/certificates on {node}. Click Import, enter the file name, its password if it has one, and a friendly name, and click Submit.</source>
            <translation>Öffnen Sie Security Setup &gt; Certificates und dort die Liste der vertrauenswürdigen Zertifikate. Wenn sie die CA enthält, die das Zertifikat eines Slaves ausgestellt hat, prüfen Sie deren Ablaufdatum, Inhaber und Aussteller. Andernfalls speichern Sie das Zertifikat des Slaves mit der Vertrauensmatrix von Quorate oder einem Browser als .crt-Datei und kopieren es auf {node} nach MSSData/certificates. Klicken Sie auf Import, geben Sie den Dateinamen, gegebenenfalls das Passwort und einen Anzeigenamen ein, und klicken Sie auf Submit.</translation>
        </message>
        <message>
            <source>Does {node} trust every slave?</source>
            <translation>Vertraut {node} jedem Slave?</translation>
        </message>
        <message>
            <source>The list has the certificate or the CA of every slave.</source>
            <translation>Die Liste enthält das Zertifikat oder die CA jedes Slaves.</translation>
        </message>
        <message>
            <source>Make the slave {node} trust the master</source>
            <translation>Den Slave {node} dem Master vertrauen lassen</translation>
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
            <source>The list has the certificate or the CA of {master}.</source>
            <translation>Die Liste enthält das Zertifikat oder die CA von {master}.</translation>
        </message>
        <message>
            <source>Make {node} the master</source>
            <translation>{node} zum Master machen</translation>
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
            <source>The page shows the transport settings. From version 12.5, wait until Database Status is Up.</source>
            <translation>Die Seite zeigt die Transporteinstellungen. Warten Sie ab Version 12.5, bis Database Status auf Up steht.</translation>
        </message>
        <message>
            <source>Make {node} a slave</source>
            <translation>{node} zum Slave machen</translation>
        </message>
        <message>
            <source>The master's sessions, access control and security settings will overwrite those of {node}. Open Settings &gt; Replication, select the role Slave, set the lock timeout, and click Save Settings. Choose the master's transport and passphrase, and save again. Under Add Replication Master Server, enter the host name of {master}, its port and its servlet context, then click Add and Test.</source>
            <translation>Sitzungen, Zugriffssteuerung und Sicherheitseinstellungen des Masters werden die von {node} überschreiben. Öffnen Sie Settings &gt; Replication, wählen Sie die Rolle Slave, legen Sie das Sperr-Timeout fest, und klicken Sie auf Save Settings. Wählen Sie Transport und Passphrase des Masters, und speichern Sie erneut. Geben Sie unter Add Replication Master Server den Hostnamen von {master}, seinen Port und seinen Servlet-Kontext ein, und klicken Sie auf Add und Test.</translation>
        </message>
        <message>
            <source>Did the test from {node} to the master pass?</source>
            <translation>War der Test von {node} zum Master erfolgreich?</translation>
        </message>
        <message>
            <source>The Test Result column says Pass. From version 12.5, Database Status is Up.</source>
            <translation>In der Spalte Test Result steht Pass. Ab Version 12.5 steht Database Status auf Up.</translation>
        </message>
        <message>
            <source>Add the slaves on {node}</source>
            <translation>Slaves auf {node} hinzufügen</translation>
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
            <source>The Test Result column says Pass for every slave, and there is no error at the top of the page.</source>
            <translation>In der Spalte Test Result steht für jeden Slave Pass, und oben auf der Seite erscheint kein Fehler.</translation>
        </message>
        <message>
            <source>Copy to {node} what is not replicated</source>
            <translation>Nicht Repliziertes auf {node} kopieren</translation>
        </message>
        <message>
            <source>If the master has packages for Windows sessions, delete the .zip and .msi files in MSSData/deploy/packages on {node} and copy the master's there. Repeat that whenever the packages change. To test it, sign in to {node} as a user who gets a package, from a client that has it neither installed nor in its Temp\AttachmatePkgs folder. The tabs Certificates, Security Proxy, Secure Shell and Credential Store are not replicated either, so configure them on {node} itself.</source>
            <translation>Wenn der Master Pakete für Windows-Sitzungen hat, löschen Sie auf {node} die .zip- und .msi-Dateien in MSSData/deploy/packages und kopieren Sie die des Masters dorthin. Wiederholen Sie das bei jeder Änderung der Pakete. Melden Sie sich zum Testen an {node} als Benutzer an, der ein Paket erhält, und zwar von einem Client, auf dem es weder installiert ist noch im Ordner Temp\AttachmatePkgs liegt. Auch die Registerkarten Certificates, Security Proxy, Secure Shell und Credential Store werden nicht repliziert; konfigurieren Sie sie direkt auf {node}.</translation>
        </message>
        <message>
            <source>Does {node} have the master's packages and its own security settings?</source>
            <translation>Hat {node} die Pakete des Masters und eigene Sicherheitseinstellungen?</translation>
        </message>
        <message>
            <source>Verify that the slave answers</source>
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
            <translation>Bis der erste Server aktualisiert ist, führt Sie ein Abbruch durch das Wiedereinschalten der Replikation. Danach ist die Rückkehr nur mit Ihren eigenen Sicherungen oder Snapshots möglich.</translation>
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
            <source>The slave stands alone</source>
            <translation>Der Slave ist eigenständig</translation>
        </message>
        <message>
            <source>The master stands alone</source>
            <translation>Der Master ist eigenständig</translation>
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
            <source>Verify that the master still answers</source>
            <translation>Prüfen, ob der Master noch antwortet</translation>
        </message>
        <message>
            <source>Check that the server may leave</source>
            <translation>Prüfen, ob der Server herausgenommen werden darf</translation>
        </message>
        <message>
            <source>Upgrade {node} to {version}</source>
            <translation>{node} auf {version} aktualisieren</translation>
        </message>
        <message>
            <source>Run the vendor's installer on {node}, as the Installation Guide of version {version} describes. Quorate cannot read the version, so verify it yourself.</source>
            <translation>Führen Sie auf {node} das Installationsprogramm des Herstellers aus, wie im Installation Guide der Version {version} beschrieben. Quorate kann die Version nicht lesen; prüfen Sie sie selbst.</translation>
        </message>
        <message>
            <source>Does {node} run version {version}?</source>
            <translation>Läuft auf {node} die Version {version}?</translation>
        </message>
        <message>
            <source>The Administrative WebStation opens and shows version {version}.</source>
            <translation>Die Administrative WebStation öffnet sich und zeigt die Version {version}.</translation>
        </message>
        <message>
            <source>Wait until the server answers</source>
            <translation>Warten, bis der Server antwortet</translation>
        </message>
        <message>
            <source>Continue only if all servers run the same version. In the Administrative WebStation, open Settings &gt; Replication, select the role Master, change the concurrency lock timeout if 180 seconds does not suit you, and click Save Settings. Then choose the transport, keep the default passphrase or enter your own, and save again. Use HTTPS if the Security tab sets it as the access protocol.</source>
            <translation>Fahren Sie nur fort, wenn auf allen Servern dieselbe Version läuft. Öffnen Sie in der Administrative WebStation Settings &gt; Replication, wählen Sie die Rolle Master, ändern Sie bei Bedarf das Sperr-Timeout von 180 Sekunden, und klicken Sie auf Save Settings. Wählen Sie dann den Transport, behalten Sie die Standard-Passphrase oder geben Sie eine eigene ein, und speichern Sie erneut. Verwenden Sie HTTPS, wenn es auf der Registerkarte Security als Zugriffsprotokoll festgelegt ist.</translation>
        </message>
        <message>
            <source>Absolute path of the cluster's kubeconfig on your computer (optional, for the Services pane)</source>
            <translation>Absoluter Pfad der kubeconfig des Clusters auf Ihrem Computer (optional, für die Ansicht der Dienste)</translation>
        </message>
        <message>
            <source>A file on the nodes whose rpm package has the product's version</source>
            <translation>Eine Datei auf den Knoten, deren rpm-Paket die Version des Produkts hat</translation>
        </message>
        <message>
            <source>Join a node to the cluster (guided)</source>
            <translation>Knoten in den Cluster aufnehmen (angeleitet)</translation>
        </message>
        <message>
            <source>The cluster keeps serving. The new node loses its own application data and gets the cluster's.</source>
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
            <source>After this run, connect the cluster again and list {new-node} too. Until then, Quorate reports an unlisted member and takes no node out. If the number of nodes is now even, join another one.</source>
            <translation>Verbinden Sie den Cluster nach diesem Lauf erneut, und führen Sie auch {new-node} auf. Bis dahin meldet Quorate ein nicht aufgeführtes Mitglied und nimmt keinen Knoten heraus. Wenn die Anzahl der Knoten jetzt gerade ist, nehmen Sie einen weiteren auf.</translation>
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
            <translation>Bis das Installationsprogramm auf dem ersten Knoten läuft, ändert sich nichts. Der Hersteller dokumentiert kein Downgrade; danach ist die Rückkehr daher nur mit Ihren eigenen Snapshots möglich.</translation>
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
            <source>Open Configure Settings &gt; Product Activation and remove the activation files of earlier versions of Host Access for the Cloud. If they stay, users may lose access to sessions.</source>
            <translation>Öffnen Sie Configure Settings &gt; Product Activation, und entfernen Sie die Aktivierungsdateien früherer Versionen von Host Access for the Cloud. Wenn sie bleiben, können Benutzer den Zugriff auf Sitzungen verlieren.</translation>
        </message>
        <message>
            <source>Are the obsolete activation files removed?</source>
            <translation>Sind die veralteten Aktivierungsdateien entfernt?</translation>
        </message>
        <message>
            <source>No product is listed in an earlier version.</source>
            <translation>Kein Produkt ist in einer früheren Version aufgeführt.</translation>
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
            <source>Absolute path of the cluster's kubeconfig on your computer</source>
            <translation>Absoluter Pfad der kubeconfig des Clusters auf Ihrem Computer</translation>
        </message>
        <message>
            <source>Join an appliance to the cluster (guided)</source>
            <translation>Appliance in den Cluster aufnehmen (angeleitet)</translation>
        </message>
        <message>
            <source>Sign in to the console of {new-node} as root and open Cluster. Enter {address}, the user root and the root password of {node}, then click Join Cluster. Joining takes 5 to 15 minutes.</source>
            <translation>Melden Sie sich als root an der Konsole von {new-node} an, und öffnen Sie Cluster. Geben Sie {address}, den Benutzer root und das root-Passwort von {node} ein, und klicken Sie auf Join Cluster. Der Beitritt dauert 5 bis 15 Minuten.</translation>
        </message>
        <message>
            <source>Cluster Status lists every node as Ready.</source>
            <translation>Cluster Status zeigt jeden Knoten als Ready.</translation>
        </message>
        <message>
            <source>Update the MSS appliances (guided)</source>
            <translation>MSS-Appliances aktualisieren (angeleitet)</translation>
        </message>
        <message>
            <source>Nothing changes until the first node installs its updates. After that, you can roll back only to the snapshots.</source>
            <translation>Bis der erste Knoten seine Updates installiert, ändert sich nichts. Danach ist die Rückkehr nur mit den Snapshots möglich.</translation>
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
            <translation>Erstellen Sie von jeder Appliance einen Snapshot. Nur so ist eine Rückkehr möglich.</translation>
        </message>
        <message>
            <source>Register every appliance for updates</source>
            <translation>Jede Appliance für Updates registrieren</translation>
        </message>
        <message>
            <source>On each appliance, sign in as root and open Online Update. If it is not registered, click Register, choose Micro Focus Customer Center, enter the account's email address and the update channel's activation key from the Software Licenses and Downloads portal, choose what to share, and finish the dialog. Keep the address and the key at hand, because an upgrade asks for them again. Turn off scheduled automatic updates.</source>
            <translation>Melden Sie sich an jeder Appliance als root an, und öffnen Sie Online Update. Wenn sie nicht registriert ist, klicken Sie auf Register, wählen Micro Focus Customer Center, geben die E-Mail-Adresse des Kontos und den Aktivierungsschlüssel des Update-Kanals aus dem Portal Software Licenses and Downloads ein, wählen die zu teilenden Angaben und schließen den Dialog ab. Halten Sie Adresse und Schlüssel bereit, weil ein Upgrade erneut danach fragt. Schalten Sie geplante automatische Updates aus.</translation>
        </message>
        <message>
            <source>Is every appliance registered?</source>
            <translation>Ist jede Appliance registriert?</translation>
        </message>
        <message>
            <source>Online Update lists the needed and the installed updates.</source>
            <translation>Online Update zeigt die benötigten und die installierten Updates.</translation>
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
            <source>If the Upgrade button has a badge, click it, click Start and review the licence. Register with the same email address and activation key as before, click OK in the Update Now dialog, and wait. Do not reboot yet.</source>
            <translation>Wenn die Schaltfläche Upgrade eine Markierung trägt, klicken Sie darauf, dann auf Start, und lesen Sie die Lizenz. Registrieren Sie sich mit derselben E-Mail-Adresse und demselben Aktivierungsschlüssel wie zuvor, klicken Sie im Dialog Update Now auf OK, und warten Sie. Starten Sie noch nicht neu.</translation>
        </message>
        <message>
            <source>Has the upgrade of {node} finished, or was none offered?</source>
            <translation>Ist das Upgrade von {node} beendet, oder wurde keines angeboten?</translation>
        </message>
        <message>
            <source>The Upgrade button has no badge.</source>
            <translation>Die Schaltfläche Upgrade trägt keine Markierung.</translation>
        </message>
        <message>
            <source>Check the other nodes again before the reboot</source>
            <translation>Vor dem Neustart die anderen Knoten erneut prüfen</translation>
        </message>
        <message>
            <source>Reboot {node}</source>
            <translation>{node} neu starten</translation>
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
            <source>Check that the node may leave again</source>
            <translation>Erneut prüfen, ob der Knoten herausgenommen werden darf</translation>
        </message>
        <message>
            <source>Install the new updates on {node}</source>
            <translation>Neue Updates auf {node} installieren</translation>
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
            <source>No updates are needed, and Reboot Needed is not shown.</source>
            <translation>Es sind keine Updates nötig, und Reboot Needed wird nicht angezeigt.</translation>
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
            <source>URL of Patroni's REST API on each node</source>
            <translation>URL der REST-API von Patroni auf jedem Knoten</translation>
        </message>
        <message>
            <source>Path of the REST API's CA certificate on the nodes (for TLS)</source>
            <translation>Pfad des CA-Zertifikats der REST-API auf den Knoten (für TLS)</translation>
        </message>
        <message>
            <source>Path of a client certificate for the REST API on the nodes (for TLS)</source>
            <translation>Pfad eines Client-Zertifikats für die REST-API auf den Knoten (für TLS)</translation>
        </message>
        <message>
            <source>Path of that certificate's key on the nodes (for TLS)</source>
            <translation>Pfad des Schlüssels zu diesem Zertifikat auf den Knoten (für TLS)</translation>
        </message>
        <message>
            <source>Path of Patroni's configuration on the nodes</source>
            <translation>Pfad der Konfiguration von Patroni auf den Knoten</translation>
        </message>
        <message>
            <source>Name of Patroni's systemd service</source>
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
            <source>Path of etcd's CA certificate on the nodes (for TLS)</source>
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
            <source>PostgreSQL's version and data do not change. To go back, install the old packages on the replicas, switch over, and install them on the former primary.</source>
            <translation>Version und Daten von PostgreSQL ändern sich nicht. Für ein Rollback installieren Sie die alten Pakete auf den Replikaten, schalten um und installieren sie auf dem früheren Primärserver.</translation>
        </message>
        <message>
            <source>Install the packages and restart Patroni</source>
            <translation>Pakete installieren und Patroni neu starten</translation>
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
            <source>This method is for an active/active cluster. If the mode is not detected, connect with the setting &quot;mode&quot;.</source>
            <translation>Diese Methode ist für einen Aktiv/Aktiv-Cluster. Wenn der Modus nicht erkannt wird, verbinden Sie sich mit der Einstellung „mode“.</translation>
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
            <source>Read the upgrade section in the release notes of the first release (R1) of the branch that {target-version} belongs to. If it does not list your running version, cancel this run and upgrade to a listed version first. Otherwise, download the service package from the vendor's support site.</source>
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
            <source>Under Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Manage Staged Service Package, choose the package of {target-version} and click Submit. Do not select &quot;Delete all system and user data&quot;. Staging installs nothing. Use the same file on every node, because the package on {first-node} replaces any other.</source>
            <translation>Wählen Sie unter Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Manage Staged Service Package das Paket von {target-version}, und klicken Sie auf Submit. Wählen Sie nicht &quot;Delete all system and user data&quot;. Das Bereitstellen installiert nichts. Verwenden Sie auf jedem Knoten dieselbe Datei, weil das Paket auf {first-node} jedes andere ersetzt.</translation>
        </message>
        <message>
            <source>Is {target-version} staged on {node}?</source>
            <translation>Ist {target-version} auf {node} bereitgestellt?</translation>
        </message>
        <message>
            <source>Install Service Package offers {target-version} under From Staged Package.</source>
            <translation>Install Service Package bietet {target-version} unter From Staged Package an.</translation>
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
            <source>Under Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Install Service Package, choose From Staged Package and click Install Now. Do not select &quot;Delete all system and user data&quot;, which erases the configuration, and the keys and certificates of a FIPS appliance. {node} reboots and then upgrades the other members by itself, so do not install anything on them.</source>
            <translation>Wählen Sie unter Maintenance &gt; System &gt; Upgrade/Downgrade &gt; Install Service Package die Option From Staged Package, und klicken Sie auf Install Now. Wählen Sie nicht &quot;Delete all system and user data&quot;; das löscht die Konfiguration und bei einer FIPS-Appliance auch Schlüssel und Zertifikate. {node} startet neu und aktualisiert dann die anderen Mitglieder selbst; installieren Sie dort also nichts.</translation>
        </message>
        <message>
            <source>Has the installation started?</source>
            <translation>Hat die Installation begonnen?</translation>
        </message>
        <message>
            <source>The selected package is {target-version}.</source>
            <translation>Das ausgewählte Paket ist {target-version}.</translation>
        </message>
        <message>
            <source>Check the version of every member</source>
            <translation>Version jedes Mitglieds prüfen</translation>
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
            <source>Every member shows {target-version}, and the Clustering Status page shows it as enabled and reachable.</source>
            <translation>Jedes Mitglied zeigt {target-version}, und die Seite Clustering Status zeigt es als aktiviert und erreichbar.</translation>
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
            <source>The node that does not own the VIP (detected where the REST API exists)</source>
            <translation>Der Knoten, der die VIP nicht besitzt (wird erkannt, wenn es die REST-API gibt)</translation>
        </message>
        <message>
            <source>Move the VIP back to its present owner afterwards</source>
            <translation>Die VIP danach an ihren jetzigen Besitzer zurückgeben</translation>
        </message>
        <message>
            <source>This method is for an active/passive pair. If the mode is not detected, connect with the setting &quot;mode&quot;.</source>
            <translation>Diese Methode ist für ein Aktiv/Passiv-Paar. Wenn der Modus nicht erkannt wird, verbinden Sie sich mit der Einstellung „mode“.</translation>
        </message>
        <message>
            <source>Confirm that {node} is the passive node</source>
            <translation>Bestätigen, dass {node} der passive Knoten ist</translation>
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
            <source>The other node owns the VIP.</source>
            <translation>Der andere Knoten besitzt die VIP.</translation>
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
    </context>
</TS>
