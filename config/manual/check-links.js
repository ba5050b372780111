// Fails if a page in the given directory, also one of the Javadoc, links to a file or an anchor that the site lacks.
import { readFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { base, isExternal } from './project.js'

const site = process.argv[2]
const files = new Set(readdirSync(site, { recursive: true }).map(file => base + file))
// javadoc itself links to anchors that it omits for a record's type parameters.
const omittedByJavadoc = /\/api\/.*#type-param-/

function attributes(html, names) {
  return [...html.matchAll(new RegExp(`<\\w+[^<>]*? (?:${names})="([^"]*)"`, 'g'))]
    .map(match => match[1].replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&'))
}

const pages = new Map([...files].filter(file => file.endsWith('.html')).map(file => {
  const html = readFileSync(path.join(site, file.slice(base.length)), 'utf8')
  return [file, { anchors: new Set(attributes(html, 'id')), links: new Set(attributes(html, 'href|src')) }]
}))

for (const [page, { links }] of pages) {
  for (const link of [...links].filter(each => !isExternal(each))) {
    const url = new URL(link, `file://${page}`)
    if (omittedByJavadoc.test(url.href)) continue
    const file = decodeURIComponent(url.pathname).replace(/\/$/, '/index.html')
    const anchor = decodeURIComponent(url.hash.slice(1))
    if (!files.has(file) || (anchor && pages.has(file) && !pages.get(file).anchors.has(anchor))) {
      console.error(`Broken link in ${page}: ${link} names no ${files.has(file) ? 'anchor' : 'file'}`)
      process.exitCode = 1
    }
  }
}
