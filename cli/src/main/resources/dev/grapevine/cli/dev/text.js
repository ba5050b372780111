// Shows names, keys and sentences that contain users' text.
import {element} from './page.js';

// This character begins a composite key, and ends each of its parts.
export const SEPARATOR = '\0';

// Invisible characters are escaped, except for line breaks, tabs, and the joiners within words and emoji.
const HIDDEN = /((?![\n\t]|(?<=[^\p{ASCII}\p{C}])[\u200c\u200d][^\p{ASCII}\p{C}])[\p{C}\p{Zl}\p{Zp}])/u;

// A key with a blank part or another control character is not drawn in parts, which would hide these.
const COMPOSITE_KEY = /^\0(?:(?!\s*\0)\P{Cc}+\0)+$/u;

// Within a sentence or a call, a composite key begins a word, and ends before a quotation mark, a comma or a space.
const ESCAPED_COMPOSITE_KEY = /((?<![^"( ])\\u0000(?:(?![", ])(?:(?!\\u0000).)*\\u0000)+)/;

const LONG_KEY = 200;

const escaped = text => text.replace(/[^]/g, unit => '\\u' + unit.charCodeAt(0).toString(16).padStart(4, '0'));

export const unescaped = text => text.replace(/\\u([0-9a-fA-F]{4})/g, (_, code) => String.fromCharCode(parseInt(code, 16)));

export const visible = text => text.split(HIDDEN).map((piece, i) => i % 2 ? element('span.escape', escaped(piece)) : piece);

export const visibleString = text => element('span', visible(text)).textContent;

export const isComposite = key => COMPOSITE_KEY.test(key);

// A long key scrolls in a box of a few lines.
const boxFor = text => text.length > LONG_KEY ? 'span.data.long' : 'span.data';

export const partView = part => element(`${boxFor(part)}.part`, part.trim() ? visible(part) : JSON.stringify(part));

export const keyView = key => element(boxFor(key), isComposite(key) ? key.slice(1, -1).split(SEPARATOR).map(partView) : visible(key));

// Shows a text that the network has escaped for a terminal, so that its keys look as they do elsewhere.
// An error message does not qualify, because its backslashes are not escaped.
export const prose = text => text.split(ESCAPED_COMPOSITE_KEY).map(unescaped).map((piece, i) => i % 2 ? keyView(piece) : visible(piece));

export const callView = call => element('span.data', prose(call.replace(/\\u000a */g, ' ')));

export const codeView = code => element(`span.verdict.${code === 'VALID' ? 'good' : 'bad'}`, code);

export const timeView = time => element('span.note', new Date(time).toLocaleString());
