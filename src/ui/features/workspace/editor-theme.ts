/** The editor's theme. Syntax has neither blue nor red, which have one meaning each (`tokens.css`). */
import { HighlightStyle } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

export const editorHighlighting = HighlightStyle.define([
  { tag: tags.definition(tags.propertyName), color: 'var(--code-key)' },
  { tag: [tags.keyword, tags.labelName, tags.typeName, tags.meta], color: 'var(--code-keyword)' },
  { tag: [tags.string, tags.regexp], color: 'var(--code-string)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--code-number)' },
  { tag: tags.comment, color: 'var(--t3)', fontStyle: 'italic' },
  { tag: tags.punctuation, color: 'var(--t3)' },
]);

/** The hues have a contrast of 7:1 on a card, which a projector needs. */
const hues = (key: string, keyword: string, string: string, number: string): Record<string, string> => ({
  '--code-key': key,
  '--code-keyword': keyword,
  '--code-string': string,
  '--code-number': number,
});

const FAULT_TINT = 'color-mix(in srgb, var(--danger) 11%, transparent)';

export const editorTheme = EditorView.theme({
  '&': { height: '100%', color: 'var(--t1)', fontSize: '13px', ...hues('#7fd8ea', '#d5b3ff', '#8fe0b5', '#f5c27a') },
  '[data-theme="light"] &': hues('#0a5566', '#6b21a8', '#0b5733', '#854000'),
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', fontVariantLigatures: 'none', lineHeight: '20px' },
  '[data-projected] & .cm-scroller': { lineHeight: '17px' },
  '[data-projected] & .cm-content': { padding: '2px 0' },
  '.cm-content': { caretColor: 'var(--t1)', padding: '8px 0' },
  '.cm-line': { padding: '0 12px 0 2px' },
  '.cm-cursor, .cm-dropCursor': { borderLeftColor: 'var(--t1)', borderLeftWidth: '2px' },
  '.cm-fat-cursor': { background: 'var(--t1) !important', color: 'var(--stage) !important' },
  '&:not(.cm-focused) .cm-fat-cursor': { background: 'none !important', outline: '1px solid var(--t1) !important' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--line2)',
  },
  '.cm-selectionMatch': { backgroundColor: 'var(--raise)', outline: '1px solid var(--line2)' },
  '.cm-searchMatch': { backgroundColor: 'var(--raise)', outline: '1px solid var(--line2)' },
  '.cm-searchMatch.cm-searchMatch-selected': { backgroundColor: 'var(--inverse)', color: 'var(--on-inverse)' },
  '.cm-searchMatch.cm-searchMatch-selected *': { color: 'var(--on-inverse)' },
  '.cm-activeLine': { backgroundColor: 'transparent' },
  '&.cm-focused .cm-activeLine': { backgroundColor: 'color-mix(in srgb, var(--raise) 55%, transparent)' },
  '&.cm-editor .cm-line.cm-shaded': { backgroundColor: 'var(--raise)' },
  '&.cm-editor .cm-line:is(.cm-marked, :has(.cm-lintRange-error))': { backgroundColor: FAULT_TINT },
  // It wraps at the editor's edge, however long the longest line is.
  '.cm-message': {
    backgroundColor: FAULT_TINT,
    color: 'var(--danger)',
    font: '600 13px/18px var(--ui)',
    padding: '0 max(12px, 100% - 100cqw + 60px) 4px 2px',
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
    contain: 'inline-size',
  },
  '.cm-gutter-lint': { width: '14px' },
  '.cm-gutter-lint .cm-gutterElement': { padding: '0' },
  '.cm-gutters': { minWidth: '46px', backgroundColor: 'var(--card)', color: 'var(--t3)', border: 'none' },
  '.cm-activeLineGutter': { backgroundColor: 'transparent' },
  '&.cm-focused .cm-activeLineGutter': { color: 'var(--t1)' },
  '.cm-lineNumbers .cm-gutterElement': { padding: '0 0 0 8px', minWidth: '32px' },
  '&.cm-focused .cm-matchingBracket': { backgroundColor: 'var(--raise)', outline: '1px solid var(--line2)' },
  // A diagnostic gets a mark in the gutter and an underline.
  '.cm-lint-marker': {
    width: 'auto',
    height: 'auto',
    lineHeight: '20px',
    textAlign: 'center',
    fontWeight: '700',
    color: 'var(--t1)',
  },
  '.cm-lint-marker-error': { content: 'normal', color: 'var(--danger)' },
  '.cm-lint-marker-warning': { content: 'normal' },
  '.cm-lint-marker-error::before': { content: '"✕"' },
  '.cm-lint-marker-warning::before': { content: '"!"' },
  '.cm-lintRange': { backgroundImage: 'none', paddingBottom: '0' },
  '.cm-lintRange-error': { textDecoration: 'underline wavy var(--danger) 1px', textUnderlineOffset: '3px' },
  '.cm-lintRange-warning': { textDecoration: 'underline dotted var(--t2) 1px', textUnderlineOffset: '3px' },
  '.cm-lintRange-active': { backgroundColor: 'var(--raise)' },
  '.cm-diagnostic': { borderLeft: 'none', padding: '4px 10px', maxWidth: '560px', whiteSpace: 'pre-wrap' },
  '.cm-tooltip': {
    backgroundColor: 'var(--card)',
    color: 'var(--t1)',
    border: '1px solid var(--line2)',
    boxShadow: '0 8px 24px #0006',
    fontFamily: 'var(--ui)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', maxHeight: '180px' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '2px 10px', lineHeight: '18px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    backgroundColor: 'var(--inverse)',
    color: 'var(--on-inverse)',
  },
  '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '700' },
  '.cm-completionDetail': { fontStyle: 'normal', fontFamily: 'var(--ui)', color: 'var(--t3)', marginLeft: '16px' },
  'li[aria-selected] .cm-completionDetail': { color: 'var(--on-inverse)' },
  '.cm-panels': { backgroundColor: 'var(--card)', color: 'var(--t1)', fontFamily: 'var(--ui)' },
  '.cm-panels.cm-panels-top': { borderBottom: '1px solid var(--line)' },
  '.cm-panels.cm-panels-bottom': { borderTop: '1px solid var(--line)' },
  '.cm-panel.cm-search': { padding: '6px 30px 6px 10px', fontSize: '13px' },
  '.cm-panel.cm-search label': { fontSize: '13px' },
  '.cm-panel.cm-search [type=checkbox]': { verticalAlign: 'middle', marginRight: '4px' },
  '.cm-panel.cm-search [name=close]': { fontSize: '18px', color: 'var(--t1)', right: '8px' },
  '.cm-textfield': {
    backgroundColor: 'var(--stage)',
    color: 'var(--t1)',
    border: '1px solid var(--line2)',
    fontSize: '13px',
  },
  '.cm-button': {
    backgroundImage: 'none',
    backgroundColor: 'var(--stage)',
    color: 'var(--t1)',
    border: '1px solid var(--line2)',
    borderRadius: '4px',
    fontSize: '13px',
  },
  '.cm-vim-panel': { fontFamily: 'var(--mono)', fontSize: '13px', padding: '2px 12px', minHeight: '22px' },
  '.cm-vim-panel input': { color: 'var(--t1)', fontFamily: 'var(--mono)' },
});
