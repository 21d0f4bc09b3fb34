/**
 * A reveal.js plugin for slides with an embedded Swarmscope. An embed runs only while its slide is shown, plays its steps on
 * the deck's keys, and then hands the keys back.
 *
 *   <script src="https://example.org/swarmscope/reveal-swarmscope.js"></script>
 *   <script>Reveal.initialize({ plugins: [RevealSwarmscope] });</script>
 *
 * Swarmscope's src/ui/README.md describes the messages.
 */
window.RevealSwarmscope = () => ({
  id: 'swarmscope',
  init(deck) {
    /** An embed that leaves a step unanswered for this long loses the keys, so that it cannot block the talk. */
    const PATIENCE_MS = 3000;
    const DIRECTIONS = new Map([
      ...['PageDown', 'ArrowRight', 'ArrowDown', ' ', 'n'].map((key) => [key, 'next']),
      ...['PageUp', 'ArrowLeft', 'ArrowUp', 'p'].map((key) => [key, 'back']),
    ]);

    /** The frames that have answered as a Swarmscope. */
    const known = new WeakSet();
    /** The frames that owe an answer, with the time of the question and the deck's own action for that key. */
    const asked = new Map();

    const addressOf = (frame) => (frame.getAttribute('src') ?? frame.dataset.src ?? '').split('#')[0];
    const embedsIn = (element) =>
      [...(element?.querySelectorAll('iframe') ?? [])].filter((frame) => /[?&]embed(=|&|$)/.test(addressOf(frame)));
    const allEmbeds = () => embedsIn(deck.getRevealElement());
    const embedsOn = (slide) => (slide ? [...embedsIn(slide), ...embedsIn(deck.getSlideBackground(slide))] : []);
    const send = (frame, message) => frame.contentWindow?.postMessage(message, '*');

    /** The index of the fragment that a frame is in; -1 if it is there from the start of its slide. */
    const fragmentOf = (frame) =>
      deck.getConfig().fragments ? Number(frame.closest('.fragment')?.dataset.fragmentIndex ?? -1) : -1;
    const currentFragment = () => (deck.getConfig().fragments ? (deck.getIndices().f ?? -1) : -1);

    function shownEmbeds() {
      if (!deck.isReady() || deck.isOverview() || deck.isPaused() || deck.isSpeakerNotes()) return [];
      return embedsOn(deck.getCurrentSlide()).filter((frame) => fragmentOf(frame) <= currentFragment());
    }

    function update() {
      const shown = shownEmbeds();
      asked.clear();
      for (const frame of allEmbeds()) {
        send(frame, { swarmscope: shown.includes(frame) ? 'show' : 'hide' });
        // The keys would otherwise go on reaching a frame that nobody sees.
        if (frame === document.activeElement && !shown.includes(frame)) takeFocus(frame);
      }
    }

    function takeFocus(frame) {
      frame.blur();
      window.focus();
    }

    /** Returns the embeds that get a key, in order. An embed's steps come directly after the fragment that shows it. */
    function receivers(direction) {
      // A scene that is still loading must not be skipped.
      const isAwaited = (frame) => direction === 'next' && /[?&](scene|talk)=/.test(addressOf(frame));
      const isSilent = (frame) => asked.has(frame) && performance.now() - asked.get(frame).since > PATIENCE_MS;
      const frames = shownEmbeds().filter(
        (frame) =>
          fragmentOf(frame) === currentFragment() && (known.has(frame) || isAwaited(frame)) && !isSilent(frame),
      );
      return direction === 'next' ? frames : frames.reverse();
    }

    function ask(frame, direction, moveDeck) {
      asked.set(frame, { since: asked.get(frame)?.since ?? performance.now(), moveDeck });
      send(frame, { swarmscope: 'step', direction });
    }

    /** Repeats the conditions under which reveal.js leaves a key alone. */
    function isForDeck(event) {
      const { keyboard, keyboardCondition } = deck.getConfig();
      if (!keyboard || deck.isOverlayOpen?.()) return false;
      if (keyboardCondition === 'focused' && !deck.isFocused()) return false;
      if (typeof keyboardCondition === 'function' && keyboardCondition(event) === false) return false;
      const focused = document.activeElement;
      return !focused?.isContentEditable && !focused?.matches('input, textarea');
    }

    function directionOf({ key, shiftKey, altKey, ctrlKey, metaKey }) {
      if (altKey || ctrlKey || metaKey) return undefined;
      if (shiftKey) return key === ' ' ? 'back' : undefined;
      const isMirrored = deck.getConfig().rtl && (key === 'ArrowLeft' || key === 'ArrowRight');
      if (isMirrored) return key === 'ArrowLeft' ? 'next' : 'back';
      return DIRECTIONS.get(key);
    }

    function onKey(event) {
      const direction = directionOf(event);
      const [frame] = direction && isForDeck(event) ? receivers(direction) : [];
      if (!frame) return;
      event.preventDefault();
      event.stopPropagation();
      ask(frame, direction, () => (event.shiftKey ? deck.prev() : deck.triggerKey(event.keyCode)));
    }

    function onMessage({ source, data }) {
      const frame = allEmbeds().find(({ contentWindow }) => contentWindow === source);
      if (!frame || !['ready', 'stepped', 'pass'].includes(data?.swarmscope)) return;
      const { swarmscope: type, direction } = data;
      const question = asked.get(frame);
      const isShown = shownEmbeds().includes(frame);
      asked.delete(frame);
      known.add(frame);
      if (type === 'ready') send(frame, { swarmscope: isShown ? 'show' : 'hide' });
      if (type !== 'pass' || !isShown || (direction !== 'next' && direction !== 'back')) return;
      // There was no question if the key was pressed inside the frame.
      const moveDeck = question?.moveDeck ?? (() => (direction === 'next' ? deck.next() : deck.prev()));
      const frames = receivers(direction);
      const following = frames.includes(frame) ? frames[frames.indexOf(frame) + 1] : undefined;
      if (frame === document.activeElement) takeFocus(frame);
      if (following) ask(following, direction, moveDeck);
      else moveDeck();
    }

    /** Like fragments, a finished scene starts over when its slide is reached from an earlier one, and stays at its end otherwise. */
    function onSlideChanged({ previousSlide, currentSlide }) {
      const slides = deck.getSlides();
      if (slides.indexOf(previousSlide) < slides.indexOf(currentSlide))
        for (const frame of embedsOn(currentSlide)) send(frame, { swarmscope: 'rewind' });
      update();
    }

    window.addEventListener('keydown', onKey, true);
    window.addEventListener('message', onMessage);
    deck.on('slidechanged', onSlideChanged);
    for (const name of [
      'ready',
      'fragmentshown',
      'fragmenthidden',
      'overviewshown',
      'overviewhidden',
      'paused',
      'resumed',
    ])
      deck.on(name, update);
  },
});
