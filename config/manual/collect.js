// Copies the manual, and every page and picture that it leads to, into the directory "pages". Fails if a link names no file.
import { cpSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { createMarkdownRenderer } from 'vitepress'
import { follow, home, isExternal, isPage, pageOf, read } from './project.js'

const markdown = await createMarkdownRenderer(home, { html: false })
const manual = readdirSync(path.join(home, 'docs'), { recursive: true }).filter(isPage)
const pages = new Set(['README.md', ...manual.map(file => `docs/${file}`)])

for (const page of pages) {
  const text = read(page).replace(/^<!--.*-->$/gm, '')
  const copy = path.join('pages', pageOf(page))
  mkdirSync(path.dirname(copy), { recursive: true })
  writeFileSync(copy, text)

  for (const token of markdown.parse(text, {}).flatMap(block => block.children ?? [])) {
    const link = token.attrGet('href') ?? token.attrGet('src')
    if (!link || isExternal(link)) continue
    const { file } = follow(page, link)
    if (file.startsWith('..') || !existsSync(path.join(home, file))) {
      console.error(`Broken link in ${page}: ${link} names no file of the project`)
      process.exitCode = 1
    } else if (token.type === 'image') {
      cpSync(path.join(home, file), path.join('pages', file))
    } else if (isPage(file)) {
      pages.add(file)
    }
  }
}
