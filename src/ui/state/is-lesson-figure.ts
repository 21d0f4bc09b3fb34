/** True if this page is the iframe beside the text of a lesson's web page, which controls it (`features/reading`). */
export const isLessonFigure: boolean =
  typeof location !== 'undefined' && new URLSearchParams(location.search).get('embed') === 'lesson';
