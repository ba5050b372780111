// Turns the pages of a list. The network names only the start of the next page, so the way back is remembered here.
import {$} from './page.js';
import {signal} from './signals.js';

// The element with this ID has the buttons for the first, the previous and the next page. The first page's start is empty.
export function pager(id) {
  const [first, previous, next] = $(id).children;
  let starts = [];
  let turned = false;

  function turn(wanted) {
    starts = wanted;
    turned = true;
    signal('refresh');
  }

  return {
    start: () => starts.at(-1) ?? '',
    reset: () => starts = [],
    // Takes the start of the page after the one that has just been drawn.
    shown(following) {
      const shown = starts;
      first.disabled = previous.disabled = shown.length === 0;
      next.disabled = !following;
      first.onclick = () => turn([]);
      previous.onclick = () => turn(shown.slice(0, -1));
      next.onclick = () => turn([...shown, following]);
      if (turned) {
        turned = false;
        $('views').querySelector('[aria-pressed=true]').focus({preventScroll: true});
        $('views').scrollIntoView({block: 'nearest'});
      }
    },
  };
}
