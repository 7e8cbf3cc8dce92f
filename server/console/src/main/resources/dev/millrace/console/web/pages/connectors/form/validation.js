import { api, path, usePoll, useRef } from '../../../ui/index.js';
import { useSettled } from '../shared.js';

/** @typedef {import('../shared.js').Config} Config */

/**
 * Validates a config on the worker whenever the typing pauses. The last answer stays until the next one.
 * @param {Config} config
 * @param {(validated: Config) => boolean} isHeld whether the config must not be sent yet, since a plugin's validation may connect and log in
 */
export function useValidation(config, isHeld) {
  const sent = useRef(/** @type {Config | null} */ (null));
  const settled = useSettled(config);
  if (settled === config && !isHeld(sent.current ?? config)) sent.current = config;
  const validated = sent.current;
  const last = useRef(/** @type {import('./fields.js').Validation | undefined} */ (undefined));
  const { data, error, loading } = usePoll(
    async signal => validated && api.put(path`/connector-plugins/${validated['connector.class']}/config/validate`, validated, { signal })
      .then(answer => ({ ...answer, config: validated })),
    [validated], { intervalMs: 0 });
  last.current = data ?? last.current;
  const held = isHeld(validated ?? config);
  return { validation: last.current, error, held, current: validated === config && !loading };
}
