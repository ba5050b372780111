// The configuration of VitePress, which config/site runs.
import { slug } from 'github-slugger'
import { diagrams, indentedCode, links, literalBraces, rowAnchors } from './markdown.js'
import { sidebar } from './navigation.js'
import { base, sources } from './project.js'
import { search } from './search.js'

export default {
  title: 'Grapevine',
  description: "Hyperledger Fabric's gossip service and a complete peer, in Java",
  lang: 'en-GB',
  base,
  srcDir: 'pages',
  srcExclude: ['public/**'],
  outDir: '../site',
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    html: false,
    attrs: { disable: true },
    anchor: { slugify: slug },
    config: markdown => markdown.use(links).use(literalBraces).use(indentedCode).use(diagrams).use(rowAnchors),
  },
  // The search index is one large file, which loads only when somebody searches.
  vite: { build: { chunkSizeWarningLimit: 3000 } },
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/', activeMatch: '^/docs/' },
      { text: 'Javadoc', link: '/api/index.html', target: '_self' },
      { text: 'Source', link: sources },
    ],
    sidebar: sidebar(),
    outline: [2, 3],
    search,
  },
}
