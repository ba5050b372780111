// Adapts Markdown that is written for GitHub to the site.
import Slugger from 'github-slugger'
import { follow, isExternal, isPage, pageOf, sources } from './project.js'

/** Leads links to pages to their places on the site, and links to other files to the repository. */
export function links(markdown) {
  markdown.core.ruler.push('project_links', ({ tokens, env }) => {
    for (const token of tokens.flatMap(block => block.children ?? [])) {
      const link = token.attrGet('href')
      if (!link || isExternal(link) || link.startsWith('#')) continue
      const { file, fragment } = follow(env.relativePath, link)
      token.attrSet('href', isPage(file) ? `/${pageOf(file)}${fragment}` : `${sources}/${file}${fragment}`)
    }
  })

  // VitePress rewrites fragments by its own rules, but the headings have GitHub's anchors.
  const render = markdown.renderer.rules.link_open
  markdown.renderer.rules.link_open = (tokens, index, ...rest) => {
    const fragment = tokens[index].attrGet('href').match(/#.*/)?.[0]
    return render(tokens, index, ...rest).replace(/(?<=href="[^"#]*)#[^"]*/, () => markdown.utils.escapeHtml(fragment))
  }
}

/** Keeps Vue from evaluating "{{ … }}", which the manual quotes from templates. */
export function literalBraces(markdown) {
  for (const rule of ['text', 'code_inline']) {
    const render = markdown.renderer.rules[rule]
    markdown.renderer.rules[rule] = (...all) => {
      const html = render(...all)
      return html.includes('{{') ? `<span v-pre>${html}</span>` : html
    }
  }
}

/** The theme styles only fenced code. */
export function indentedCode(markdown) {
  markdown.core.ruler.push('indented_code', ({ tokens }) => {
    for (const token of tokens) if (token.type === 'code_block') token.type = 'fence'
  })
}

export function diagrams(markdown) {
  const render = markdown.renderer.rules.fence
  markdown.renderer.rules.fence = (tokens, index, ...rest) => tokens[index].info.trim() === 'mermaid'
    ? `<Diagram source="${encodeURIComponent(tokens[index].content)}" />`
    : render(tokens, index, ...rest)
}

/** Gives an anchor to each table row whose first cell quotes a message, a key or another name, so that a search can lead to that row. */
export function rowAnchors(markdown) {
  markdown.core.ruler.push('row_anchors', ({ tokens }) => {
    const slugger = new Slugger()
    tokens.forEach((token, index) => {
      if (token.type !== 'tr_open' || tokens[index + 1].type !== 'td_open') return
      const name = tokens[index + 2].children.find(child => child.type === 'code_inline')
      if (name) token.attrSet('id', slugger.slug(`row ${name.content}`))
    })
  })
}
