// Derives the sidebar from docs/README.md. Each section becomes a group, and each page appears under its title where it is first linked.
import { follow, isExternal, isPage, pageOf, read } from './project.js'

const index = 'docs/README.md'

export function sidebar() {
  const listed = new Set([index])
  return read(index).split(/^## /m).map((section, position) => {
    const items = []
    for (const [, text, link] of section.matchAll(/\[([^\]]+)]\(([^)]+)\)/g)) {
      const { file } = follow(index, link)
      if (isExternal(link) || !isPage(file) || listed.has(file)) continue
      listed.add(file)
      const title = read(file).match(/^# (.+)/)?.[1] ?? text
      items.push({ text: title.replaceAll('`', ''), link: `/${pageOf(file)}`.replace(/(\/)index\.md$/, '$1') })
    }
    return { text: position ? section.split('\n')[0] : 'Introduction', collapsed: position > 0, items }
  }).filter(group => group.items.length)
}
