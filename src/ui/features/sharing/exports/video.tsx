/** Records the view as a video while the user goes on working. A bar over the page stops the recording. */
import { t } from '@lingui/core/macro';
import { Square } from 'lucide-react';
import { createRoot } from 'react-dom/client';
import { Button } from '../../../components/button.tsx';
import { downloadBlob } from '../../../components/download.ts';
import { openViewCamera } from '../../../views/canvas/screenshot/view-image.ts';

const MAX_DURATION_MS = 120_000;
/** Capturing a frame blocks the page, so the recorder rests at least as long as each frame took. */
const MIN_FRAME_MS = 33;

let isRecording = false;

/** The first container that this browser can record; it is also the file's extension. Older Safaris have only MP4. */
const supportedFormat = (): string | undefined =>
  'MediaRecorder' in window
    ? ['webm', 'mp4'].find((format) => MediaRecorder.isTypeSupported(`video/${format}`))
    : undefined;

export const canRecord = (): boolean => !isRecording && supportedFormat() !== undefined;

/** Resolves once the recording runs. The file is downloaded when it is stopped, or after two minutes. */
export async function startRecording(baseName: string): Promise<void> {
  const format = supportedFormat();
  const mimeType = `video/${format}`;
  const camera = await openViewCamera();
  const first = await camera.capture();
  const canvas = document.createElement('canvas');
  [canvas.width, canvas.height] = [first.width, first.height];
  const ctx = canvas.getContext('2d')!;
  const recorder = new MediaRecorder(canvas.captureStream(30), { mimeType });
  const chunks: Blob[] = [];
  const container = document.body.appendChild(document.createElement('div'));
  const root = createRoot(container);
  const stop = () => recorder.state !== 'inactive' && recorder.stop();
  const limit = setTimeout(stop, MAX_DURATION_MS);
  recorder.ondataavailable = ({ data }) => chunks.push(data);
  recorder.onstop = () => {
    clearTimeout(limit);
    isRecording = false;
    root.unmount();
    container.remove();
    downloadBlob(`${baseName}.${format}`, new Blob(chunks, { type: mimeType }));
  };
  const record = async () => {
    for (let frame = first; recorder.state !== 'inactive'; ) {
      ctx.drawImage(frame, 0, 0, canvas.width, canvas.height);
      const began = performance.now();
      frame = await camera.capture();
      await new Promise((resolve) => setTimeout(resolve, Math.max(MIN_FRAME_MS, performance.now() - began)));
    }
  };
  isRecording = true;
  recorder.start(1000);
  root.render(<RecordingBar onStop={stop} />);
  // If a frame cannot be captured, the frames so far are saved and the error surfaces as an unhandled rejection.
  void record().finally(() => {
    stop();
    camera.close();
  });
}

function RecordingBar({ onStop }: { onStop: () => void }) {
  return (
    <aside
      aria-label={t`Video recording`}
      className="fixed right-3 bottom-3 z-30 flex items-center gap-3 rounded-card border border-line2 bg-chrome py-1.5 pr-1.5 pl-3 shadow-overlay"
    >
      <p role="status">{t`Recording the view`}</p>
      <Button variant="danger" icon={Square} onClick={onStop}>
        {t`Stop and save`}
      </Button>
    </aside>
  );
}
