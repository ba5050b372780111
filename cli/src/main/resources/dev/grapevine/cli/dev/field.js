// The field for an argument or a transient value. It edits an entry {text, encoding}, and never changes the text by itself.
import {agrees} from './dialog.js';
import {beginsLikeJson, indented, isJson} from './json.js';
import {element, link} from './page.js';
import {unescaped} from './text.js';

const ENCODINGS = {
  text: text => text,
  escaped: unescaped,
  hex: text => ({hex: text.replace(/^0x|\s/g, '')}),
};

const PATTERNS = {integer: /^[-+]?\d+$/, number: /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i, boolean: /^(true|false)$/i};

let fields = 0;

export const newEntry = () => ({text: '', encoding: 'text'});

export const encoded = ({text, encoding}) => ENCODINGS[encoding](text);

// Enter begins a new line in JSON and in a text that has several, and Ctrl+Enter never does.
export function isConfirmation({key, target, shiftKey, ctrlKey, metaKey, isComposing, repeat}) {
  const multiline = target.matches('textarea') && (shiftKey || beginsLikeJson(target.value) || target.value.includes('\n'));
  return key === 'Enter' && !isComposing && !repeat && (ctrlKey || metaKey || target.matches('input, textarea') && !multiline);
}

// A warning does not stop the call, because a developer also tries wrong input.
function warningFor(entry, {kind, template}) {
  const value = encoded(entry);
  if (entry.encoding === 'hex') {
    return /[^0-9a-f]/i.test(value.hex) || value.hex.length % 2 ? 'Each byte needs two hexadecimal digits.' : '';
  } else if (value && (template || beginsLikeJson(value))) {
    return isJson(value) ? '' : 'This is not valid JSON.';
  } else if (value !== value.trim()) {
    return 'The white space at the start or the end is sent too.';
  }
  return value && PATTERNS[kind]?.test(value) === false ? `This is not a valid ${kind}.` : '';
}

function encodingChoice(entry, onchange) {
  const select = element('select', Object.keys(ENCODINGS).map(name => new Option(name)));
  return Object.assign(select, {value: entry.encoding, ariaLabel: 'Encoding', onchange: () => onchange(select.value)});
}

export function field(entry, {label, parameter = {}, remove}) {
  const input = Object.assign(element('textarea.data'), {id: `field-${++fields}`, value: entry.text});
  const warning = element('span.warn');
  let lostReturns = false;

  function update(change) {
    Object.assign(entry, change);
    input.rows = entry.text.split('\n').length;
    lostReturns &&= input.rows > 1;
    warning.textContent = lostReturns
      ? 'The browser has dropped the pasted carriage returns. To send one, choose "escaped" and write \\u000d.'
      : warningFor(entry, parameter);
  }

  function fill(text) {
    input.value = text;
    update({text});
    input.focus();
  }

  async function fillTemplate() {
    const template = indented(parameter.template);
    if (['', template].includes(entry.text) || await agrees('Replace', `the text of ${parameter.name}`, 'The template takes its place.')) {
      fill(template);
    }
  }

  input.oninput = () => update({text: input.value});
  input.onpaste = event => { lostReturns = event.clipboardData.getData('text').includes('\r'); };
  update();
  const tools = element('div.row.tools',
    parameter.choices?.map(choice => link(choice, () => fill(choice))),
    parameter.template && link('Template', fillTemplate),
    remove && link('Remove', remove),
    encodingChoice(entry, encoding => update({encoding})));
  return element('div.field', Object.assign(element('label', label), {htmlFor: input.id}), input, tools, warning);
}
