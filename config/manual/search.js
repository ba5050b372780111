// Sets up the search for pasted error messages. These contain names and numbers that the manual lacks, so a result need not have every word.
const row = /<tr id="([^"]+)">(.*?)<\/td>(.*?)<\/tr>/gs
const plain = html => html.replace(/<[^>]*>|&ZeroWidthSpace;/g, '').trim()

/** Yields a search entry for each section of a page, and for each table row that has an anchor. */
function* entries(file, html) {
  const headings = []
  for (const [, level, anchor, heading, body] of html.matchAll(/<h(\d) id="([^"]*)"[^>]*>(.*?)<\/h\1>(.*?)(?=<h\d id=|$)/gs)) {
    headings.length = level - 1
    headings.push(plain(heading))
    const titles = headings.filter(Boolean)
    // VitePress drops the rest of a page after an entry without text.
    yield { anchor, titles, text: plain(body.replace(row, '')) || titles.at(-1) }
    for (const [, id, name, cells] of body.matchAll(row)) {
      yield { anchor: id, titles: [...titles, plain(name)], text: plain(name + cells) }
    }
  }
}

export const search = {
  provider: 'local',
  options: {
    detailedView: false,
    miniSearch: {
      _splitIntoSections: entries,
      // These functions are sent to the browser as text, so they cannot use anything else in this file.
      options: {
        processTerm: term => /^(.|an|and|are|as|at|by|for|in|is|it|of|on|or|that|the|to|with)$/i.test(term) ? null : term.toLowerCase(),
      },
      searchOptions: {
        prefix: (term, index, terms) => index === terms.length - 1,
        fuzzy: (term, index, terms) => terms.length < 3 && 0.2,
        boost: { title: 4, text: 1, titles: 0.5 },
        // A page's own title, and the pages that explain messages, come first.
        boostDocument: (id, term, { title, titles }) =>
          (!titles.length && title.toLowerCase().includes(term)) || /(messages|troubleshooting)\.html#row-/.test(id) ? 2 : 1,
      },
    },
  },
}
