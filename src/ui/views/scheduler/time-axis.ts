/** The scale of a time axis. */

const axisDigits = [1, 2, 5];

/** A round step of time that leaves at least 90 px between two numbers. */
export function axisStep(span: number, width: number): { step: number; decimals: number } {
  const least = (span / Math.max(1, width)) * 90;
  if (least > 30e6) {
    const step =
      [60, 120, 300, 600, 1200, 3600, 7200, 18000, 36000].find((seconds) => seconds * 1e6 >= least) ?? 86_400;
    return { step: step * 1e6, decimals: 0 };
  }
  const power = 10 ** Math.floor(Math.log10(least));
  const digit = axisDigits.find((wanted) => wanted * power >= least) ?? 10;
  const step = digit * power;
  return { step, decimals: Math.max(0, Math.min(6, Math.ceil(6 - Math.log10(step) - 1e-9))) };
}
