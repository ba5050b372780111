// Says where the project's files are, and what becomes of them on the site. A file is named by its path in the checkout.
import { readFileSync } from 'node:fs'
import path from 'node:path'

// config/site runs everything in target/site-work.
export const home = path.resolve('../..')
export const read = file => readFileSync(path.join(home, file), 'utf8')

export const base = path.join('/', process.env.GRAPEVINE_SITE_PATH ?? '', '/')
export const sources = process.env.GRAPEVINE_SITE_SOURCES || `${read('config/bom/pom.xml').match(/<home>(.*)</)[1]}/blob/main`

export const isExternal = link => /^([a-z]+:|\/\/)/.test(link)
export const isPage = file => file.endsWith('.md')
export const pageOf = file => file.replace(/(^|\/)README\.md$/, '$1index.md')

/** Returns the file that a link in the given file names, and the link's fragment with its "#". */
export function follow(from, link) {
  const [, target, fragment] = link.match(/^([^#?]*)[^#]*(.*)$/)
  return { file: target ? path.join(path.dirname(from), decodeURI(target)) : from, fragment }
}
