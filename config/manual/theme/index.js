import DefaultTheme from 'vitepress/theme'
import Diagram from './Diagram.vue'
import './style.css'

// The search field would cut a pasted error message after 64 characters.
globalThis.document?.addEventListener('focusin', ({ target }) => {
  if (target.id === 'localsearch-input') target.removeAttribute('maxlength')
})

export default {
  extends: DefaultTheme,
  enhanceApp: ({ app }) => app.component('Diagram', Diagram),
}
