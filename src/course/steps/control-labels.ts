/**
 * The labels of the controls that a step can hide, each with its German. A lesson need not be in the page's language, and a
 * build has only that one, so they are listed here. Tests compare them with the catalogue and with the page.
 * When a label changes, move the old one to `FORMER_LABELS`, because teachers' lessons still use it.
 */
import type { PagePart } from '../format/page-parts.ts';

export const CONTROL_LABELS: Readonly<Partial<Record<PagePart, Readonly<Record<string, string>>>>> = {
  faults: {
    Kill: 'Abschalten',
    Start: 'Starten',
    'Kill all': 'Alle aus',
    'Start all': 'Alle starten',
    'Kill the leader': 'Leader aus',
    'Partition the network here': 'Netzwerk hier partitionieren',
    'Failure test': 'Ausfalltest',
  },
  moves: {
    'Time out': 'Timeout',
    'Write an entry': 'Eintrag schreiben',
    'Hold messages': 'Nachrichten anhalten',
    'Stop holding messages': 'Nachrichten freigeben',
    Deliver: 'Zustellen',
    'Deliver all': 'Alle zustellen',
    Drop: 'Verwerfen',
    'Drop all': 'Alle verwerfen',
    'Advance the timers': 'Timer vorstellen',
    Exercises: 'Aufgaben',
  },
  scale: { 'Scale up': 'Hochskalieren', 'Scale down': 'Herunterskalieren' },
  add: {
    Add: 'Hinzufügen',
    'Worker node': 'Worker-Knoten',
    'Manager node': 'Manager-Knoten',
    'Roll out': 'Ausrollen',
    'Roll back': 'Zurückrollen',
    'Roll back the last update': 'Letztes Update zurückrollen',
  },
  filter: { Filter: 'Filter' },
  clients: {
    'Request rate: {current}': 'Anfragerate: {current}',
    'Request rate': 'Anfragerate',
    'Rush hour': 'Stoßzeit',
    'End rush hour': 'Stoßzeit beenden',
  },
  story: {
    Replay: 'Nochmal',
    'Step by step': 'Schrittweise',
    'Caption options': 'Optionen der Bildunterschrift',
    'Dismiss the recap': 'Zusammenfassung schließen',
  },
  history: {
    History: 'Verlauf',
    'Step back': 'Schritt zurück',
    'Step forward': 'Schritt vor',
    Outages: 'Ausfälle',
  },
  suggestions: { 'Suggested commands': 'Vorgeschlagene Befehle' },
  views: { Overview: 'Übersicht', Application: 'Anwendung', Raft: 'Raft', Network: 'Netzwerk', Scheduler: 'Scheduler' },
  tools: {
    Tools: 'Werkzeuge',
    Faults: 'Störungen',
    Invariants: 'Invarianten',
    'Select several': 'Mehrere auswählen',
    'Zoom in': 'Vergrößern',
    'Zoom out': 'Verkleinern',
    'Show all': 'Alles zeigen',
    'Look inside the leader': 'In den Leader schauen',
    'Show certificates': 'Zertifikate zeigen',
    'Partition the network': 'Netzwerk partitionieren',
    'Link quality…': 'Verbindungsqualität…',
    'Restore all links': 'Alle Verbindungen wiederherstellen',
  },
  scenario: { 'New cluster': 'Neuer Cluster' },
  share: { Share: 'Teilen', 'Share this moment': 'Diesen Moment teilen' },
  problems: { 'Why?': 'Warum?', 'No problems': 'Keine Probleme' },
  'kill-leader': { 'Kill the leader': 'Leader aus' },
  send: {
    'Send a request': 'Anfrage senden',
    'Follow a request': 'Einer Anfrage folgen',
    'Other requests': 'Andere Anfragen',
    'Cast a vote': 'Abstimmen',
    'Try…': 'Ausprobieren…',
    'Load generator': 'Lastgenerator',
    'Start load': 'Last starten',
  },
};

export const FORMER_LABELS: typeof CONTROL_LABELS = {
  moves: { Puzzles: 'Rätsel' },
  history: {
    Timeline: 'Zeitleiste',
    Events: 'Ereignisse',
    'Previous moment': 'Voriger Moment',
    'Next moment': 'Nächster Moment',
  },
  tools: { 'Frame the nodes by a label': 'Knoten nach einem Label gruppieren' },
  scenario: { 'Import your stack': 'Deinen Stack importieren' },
  send: { Examples: 'Beispiele' },
};
