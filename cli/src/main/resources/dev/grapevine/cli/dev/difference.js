// Compares two indented texts. A member that has only moved within its object is no change, because CouchDB sorts the members.

const LINE = /^( *)("[^"\\]*(?:\\.[^"\\]*)*": )?(.*?),?$/s;

// Returns each line together with the names and indexes that lead to it.
function located(text) {
  const path = [];
  return text.split('\n').map(line => {
    const [, {length: indent}, name, content] = line.match(LINE);
    path.length = indent + 1;
    if (content !== '}' && content !== ']') {
      path[indent] = name ?? (Number.isInteger(path[indent]) ? path[indent] + 1 : 0);
    }
    return [...path, content].join();
  });
}

// Returns for each line of a text whether the other text lacks it.
export function changedLines(text, other) {
  const known = new Set(located(other));
  return located(text).map(line => !known.has(line));
}
