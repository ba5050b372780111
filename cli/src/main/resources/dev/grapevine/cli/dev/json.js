// Indents JSON without interpreting it, so large numbers, escapes and the order of members stay as they are.

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:]+/g;
const DEEPEST_INDENT = 40;

export const beginsLikeJson = text => /^\s*[{[]/.test(text);

export function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

// Returns any text but a JSON object or array unchanged.
export function indented(text) {
  if (!beginsLikeJson(text) || !isJson(text)) {
    return text;
  }
  let depth = 0;
  const newLine = change => '\n' + '  '.repeat(Math.min(depth += change, DEEPEST_INDENT));
  return text.match(TOKEN).map(token => {
    switch (token) {
      case '{': case '[': return token + newLine(1);
      case '}': case ']': return newLine(-1) + token;
      case ',': return token + newLine(0);
      case ':': return ': ';
      default: return token;
    }
  }).join('');
}
