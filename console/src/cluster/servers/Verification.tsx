import { Notice } from '../../ui';

/** The result of replaying a log: `success`, or the differences that were found. */
export function Verification({
  clean,
  differences,
  success,
}: {
  clean: boolean;
  differences: string[];
  success: string;
}) {
  if (clean) return <Notice tone="good">{success}</Notice>;
  return (
    <Notice tone="bad">
      <p>The verification found differences:</p>
      {differences.map((difference) => (
        <p key={difference} class="mono">
          {difference}
        </p>
      ))}
    </Notice>
  );
}
