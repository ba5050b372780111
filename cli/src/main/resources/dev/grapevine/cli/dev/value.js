// Shows a value, which is a string, {hex} for binary data, or {absent} with the reason why there is none.
import {changedLines} from './difference.js';
import {indented} from './json.js';
import {copyLink, element, link} from './page.js';
import {isComposite, keyView, visible} from './text.js';

const FOLDED_LINES = 14;
const FOLDED_LENGTH = 1000;

const folded = text => text.slice(0, FOLDED_LENGTH).split('\n', FOLDED_LINES).join('\n');

function lines(text, changed) {
  if (!changed) {
    return visible(text);
  }
  return text.split(/(?<=\n)/).map((line, i) => changed[i] ? element('mark', visible(line)) : visible(line));
}

// The lines that differ from `other` are marked, if that is a text.
export function valueView(value, other) {
  if (value === '' || value.absent) {
    return element('div.value.absent', value.absent ?? 'empty');
  }
  const exact = value.hex ?? value;
  const formatted = indented(exact);
  const changed = typeof other === 'string' && changedLines(formatted, indented(other));
  const bytes = value.hex ? exact.length / 2 : new TextEncoder().encode(exact).length;
  const shown = {raw: false, all: false};
  const content = element('pre');
  const raw = link('', () => draw({raw: !shown.raw}));
  const more = link('', () => draw({all: !shown.all}));
  more.classList.add('more');

  function draw(change) {
    Object.assign(shown, change);
    const whole = shown.raw ? exact : formatted;
    const text = shown.all ? whole : folded(whole);
    content.replaceChildren(isComposite(text) && !shown.raw ? keyView(text) : element('span', lines(text, !shown.raw && changed)));
    raw.textContent = shown.raw ? 'Formatted' : 'Raw';
    more.textContent = shown.all ? 'Show less' : `Show all ${bytes.toLocaleString('en')} bytes`;
    more.hidden = folded(whole) === whole;
  }

  draw();
  const hasRawForm = formatted !== exact || isComposite(exact);
  return element('div.value', content, element('div.row.tools', value.hex && 'hex', hasRawForm && raw, copyLink(exact)), more);
}
