<!-- Draws a Mermaid diagram in the page's colour scheme. Until then, and if that fails, it shows the diagram's source. -->
<script>
import { useData, withBase } from 'vitepress'
import { onMounted, ref, watch } from 'vue'

let loaded
let drawn = 0

function loadMermaid() {
  return loaded ??= new Promise((onload, onerror) =>
    document.head.append(Object.assign(document.createElement('script'), { src: withBase('/mermaid.min.js'), onload, onerror })))
}
</script>

<script setup>
const props = defineProps({ source: String })
// The column is too narrow for a flowchart that runs from left to right.
const text = decodeURIComponent(props.source).replace(/^(flowchart|graph) LR/, '$1 TB')
const { isDark } = useData()
const svg = ref()
const width = ref()

async function draw() {
  await loadMermaid()
  window.mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral' })
  svg.value = (await window.mermaid.render(`diagram-${drawn++}`, text)).svg
  width.value = `${svg.value.match(/viewBox="\S+ \S+ (\S+)/)[1]}px`
}

onMounted(draw)
watch(isDark, draw)
</script>

<template>
  <div v-if="svg" class="diagram" :style="{ '--width': width }" v-html="svg" />
  <pre v-else class="diagram">{{ text }}</pre>
</template>
