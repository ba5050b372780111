// The form of a call. It edits a draft, which has the texts as they were typed.
import {encoded, field, newEntry} from './field.js';
import {describe, markFunction} from './functions.js';
import {recall, remember} from './memory.js';
import {$, element, say} from './page.js';
import {on} from './signals.js';
import {visible} from './text.js';

const newDraft = name => ({function: name, arguments: [], transient: [], endorsers: '', init: false});

// Each function keeps its draft while another one is chosen.
const drafts = new Map();
let draft;
let parameters = [];

const declaredParameters = () => describe(draft.function)?.parameters ?? [];

export const currentDraft = () => structuredClone(draft);

export const usualRoute = () => describe(draft.function)?.query === false ? 'submit' : 'evaluate';

function transientData(entries) {
  const filled = entries.filter(entry => entry.key || entry.text);
  if (new Set(filled.map(entry => entry.key)).size < filled.length) {
    throw new Error('Two transient values have the same key.');
  }
  return Object.fromEntries(filled.map(entry => [entry.key, encoded(entry)]));
}

export const requestOf = typed => ({
  function: typed.function,
  arguments: typed.arguments.map(encoded),
  transient: transientData(typed.transient),
  endorsers: typed.endorsers.split(/[\s,]+/).filter(Boolean),
  init: typed.init,
});

export function loadDraft(next) {
  drafts.set(draft?.function, draft);
  draft = structuredClone(next);
  $('function').value = draft.function;
  $('endorsers').value = draft.endorsers;
  $('init').checked = draft.init;
  $('options').open = draft.init || draft.endorsers !== '';
  drawFields();
  followFunction();
}

const remover = (entries, i, nextFocus) => () => {
  entries.splice(i, 1);
  drawFields();
  $(nextFocus).focus();
};

function argumentField(entry, i) {
  const parameter = parameters[i];
  return parameter
    ? field(entry, {parameter, label: [element('b', visible(parameter.name)), ' ', visible(parameter.type)]})
    : field(entry, {label: `Argument ${i + 1}`, remove: remover(draft.arguments, i, 'add-argument')});
}

function transientField(entry, i) {
  const key = Object.assign(element('input.data'), {value: entry.key, oninput: () => entry.key = key.value});
  return element('div.pair',
    element('div', element('label.field', 'Transient key', key)),
    field(entry, {label: 'Transient value', remove: remover(draft.transient, i, 'add-transient')}));
}

function drawFields() {
  parameters = declaredParameters();
  while (draft.arguments.length < parameters.length) {
    draft.arguments.push(newEntry());
  }
  $('arguments').replaceChildren(...draft.arguments.map(argumentField));
  $('transient').replaceChildren(...draft.transient.map(transientField));
}

// Adapts the form to another name or to new metadata. A field whose parameter has gone stays if it has a text.
function followFunction() {
  const declared = declaredParameters();
  if (JSON.stringify(declared) !== JSON.stringify(parameters)) {
    const filled = draft.arguments.findLastIndex(entry => entry.text !== '') + 1;
    draft.arguments.splice(Math.max(filled, declared.length));
    drawFields();
  }
  markFunction(draft.function);
  for (const route of ['evaluate', 'submit']) {
    $(route).classList.toggle('primary', route === usualRoute());
  }
  say('shortcut', `Ctrl+Enter ${usualRoute()}s.`);
}

function addField(kind, entry) {
  draft[kind].push(entry);
  drawFields();
  $(kind).lastChild.querySelector('input, textarea').focus();
}

$('functions').onchange = ({target}) => loadDraft(drafts.get(target.value) ?? newDraft(target.value));
$('function').oninput = () => {
  draft.function = $('function').value.trim();
  followFunction();
};
$('chaincode').addEventListener('change', () => loadDraft(newDraft('')));
$('endorsers').oninput = () => draft.endorsers = $('endorsers').value;
$('init').onchange = () => { draft.init = $('init').checked; };
$('add-argument').onclick = () => addField('arguments', newEntry());
$('add-transient').onclick = () => addField('transient', {...newEntry(), key: ''});
on('functions', followFunction);
addEventListener('pagehide', () => remember('draft', draft));
loadDraft(recall('draft', newDraft('')));
