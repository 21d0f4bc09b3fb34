/** The lesson that a first-time visitor is offered. It has its own file, so that the offer loads none of the course. */
export const FIRST_LESSON = 'ten-minutes';
