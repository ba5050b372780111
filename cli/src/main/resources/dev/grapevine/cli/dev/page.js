// Builds and updates elements. Strings become text nodes, so no text is ever parsed as HTML.

export const $ = id => document.getElementById(id);

// Creates an element from a name like 'p.note.warn'. Empty children are left out, so `condition && child` works.
export function element(selector, ...children) {
  const [tag, ...classes] = selector.split('.');
  const created = document.createElement(tag);
  created.classList.add(...classes);
  children.flat(Infinity).filter(Boolean).forEach(child => created.append(child));
  return created;
}

export const link = (label, onclick) => Object.assign(element('button.link', label), {type: 'button', onclick});

export function copyLink(text) {
  const button = link('Copy', async () => {
    button.textContent = await navigator.clipboard.writeText(text).then(() => 'Copied', () => 'The browser refuses to copy');
  });
  button.onblur = () => button.textContent = 'Copy';
  return button;
}

// An unchanged text is left alone, so that a screen reader does not repeat it.
export function say(id, text, className = $(id).className) {
  if ($(id).textContent !== text) {
    $(id).textContent = text;
  }
  $(id).className = className;
}

const drawn = new Map();

// Draws only the items that are new or have changed, so the others keep the focus, a selection and what is unfolded.
export function list(id, items, draw) {
  const parent = $(id);
  const children = new Map(items.map(item => {
    const content = JSON.stringify(item);
    return [content, drawn.get(id)?.get(content) ?? draw(item)];
  }));
  drawn.set(id, children);
  const wanted = [...children.values()];
  [...parent.children].filter(child => !wanted.includes(child)).forEach(child => child.remove());
  wanted.forEach((child, i) => parent.children[i] === child || parent.insertBefore(child, parent.children[i] ?? null));
}

// Updates the options of a select element, and returns the selected value.
export function offer(id, values, {preferred = [$(id).value], label = value => value} = {}) {
  const selected = preferred.find(value => values.includes(value)) ?? values[0] ?? '';
  list(id, values, value => new Option(label(value), value));
  if ($(id).value !== selected) {
    $(id).value = selected;
  }
  return selected;
}

// The second click of a double click and the repeats of a held key would act again, or on whatever has taken the button's place.
function ignoreRepeat(event) {
  if ((event.detail > 1 || event.repeat && event.key === 'Enter') && event.target.closest('button')) {
    event.preventDefault();
    event.stopPropagation();
  }
}

addEventListener('click', ignoreRepeat, {capture: true});
addEventListener('keydown', ignoreRepeat, {capture: true});
