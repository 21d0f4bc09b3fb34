/** The Swarmscope logo: a manager with a task in it. */
export function Logo({ size = 20 }: { size?: number }) {
  return (
    <svg width={size} height={size} viewBox="0 0 20 20" aria-hidden="true" className="flex-none">
      <path
        d="M19 10L14.5 17.8H5.5L1 10L5.5 2.2H14.5Z"
        fill="var(--accent)"
        stroke="var(--accent)"
        strokeWidth="2"
        strokeLinejoin="round"
      />
      <rect x="6.5" y="6.5" width="7" height="7" rx="1.5" fill="var(--stage)" />
    </svg>
  );
}
