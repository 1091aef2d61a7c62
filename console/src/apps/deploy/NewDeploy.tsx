import { useState } from 'preact/hooks';
import { envFlags, hasCode, invalidField } from '../../api';
import { isRecord } from '../../lib/guards';
import { Button, download, Form, Loaded, Notice, Section } from '../../ui';
import { useDeploys, useRelease, useReleases, useSecrets, type EnvProps } from '../context';
import { ImportSecrets, SetSecret } from '../secrets/actions';
import { CommonSettings } from './CommonSettings';
import { manifestToml } from './manifest';
import { reviewPlan } from './plan';
import { findStarter, starterManifest } from './starters';

/** The manifest editor. It starts from the launch page's values in the URL, or else from the current release. */
export function NewDeploy({ context }: EnvProps) {
  const draft = new URLSearchParams(location.search);
  const deploys = useDeploys(context);
  const releases = useReleases(context);
  const baseId = deploys.data?.[0]?.release_id ?? releases.data?.[0]?.id;
  // Another user's deploy must not replace the text in the editor.
  const [start, setStart] = useState<{ releaseId: string | undefined }>();
  if (!start && deploys.data && releases.data) setStart({ releaseId: draft.has('starter') ? undefined : baseId });
  const release = useRelease(context, start?.releaseId);

  if (start?.releaseId) {
    return (
      <Loaded query={release}>
        {({ number, image_ref, manifest }) => (
          <Editor
            context={context}
            description={`Starts from release v${number}. Changes made here are not written to your repository.`}
            image={image_ref}
            manifest={manifestToml(manifest)}
          />
        )}
      </Loaded>
    );
  }

  const starter = findStarter(draft.get('starter') ?? '');
  const image = draft.get('image') ?? '';
  const hostname = draft.get('hostname') ?? '';
  const port = Number(draft.get('port')) || undefined;
  const notes = [
    'Review the generated vt.toml, then plan the deploy.',
    starter.portName && !port && `It assumes that the app listens on port ${starter.ports[0]}.`,
    starter.value === 'web' && !hostname && 'Without a hostname, the app gets a TCP port and no HTTPS URL.',
  ];
  return (
    <Loaded query={{ data: start, error: deploys.error ?? releases.error }}>
      {() => (
        <Editor
          context={context}
          description={notes.filter(Boolean).join(' ')}
          image={image}
          manifest={starterManifest(starter, {
            app: context.app.name,
            project: context.project.name,
            image,
            port,
            hostname,
          })}
        />
      )}
    </Loaded>
  );
}

const IMAGE_ERRORS = ['image_not_found', 'image_unsupported', 'registry_unavailable'];

/** Reports the findings of an invalid manifest at its field, each with its line number. */
function showFindings(error: unknown): never {
  if (!hasCode(error, 'manifest_invalid') || !Array.isArray(error.details.errors)) throw error;
  const findings = error.details.errors.filter(isRecord).map(({ line, path, message, nearest }) => {
    const suggestion = typeof nearest === 'string' ? ` (did you mean ${nearest}?)` : '';
    return `Line ${[line, path, message].filter(Boolean).map(String).join(': ')}${suggestion}`;
  });
  throw invalidField('manifest', findings.join('\n'));
}

function Editor({
  context,
  description,
  image,
  manifest,
}: EnvProps & Record<'description' | 'image' | 'manifest', string>) {
  const secrets = useSecrets(context).data;
  return (
    <Section title="New deploy" description={description}>
      {secrets?.number === 0 && (
        <Notice>
          <div class="row">
            If the app needs secrets, set them before the first deploy.
            <SetSecret small context={context} bundle={secrets} />
            <ImportSecrets small context={context} bundle={secrets} />
          </div>
        </Notice>
      )}
      <div class="card manifest-editor">
        <Form
          fields={{
            image_ref: {
              label: 'Image',
              initial: image,
              mono: true,
              hint: 'Overrides image.ref in vt.toml.',
              codes: IMAGE_ERRORS,
            },
            manifest: {
              label: 'vt.toml',
              type: 'textarea',
              rows: 22,
              required: true,
              initial: manifest,
            },
          }}
          aside={(values, set) => (
            <CommonSettings manifest={values.manifest} onChange={(text) => set('manifest', text)} />
          )}
          preview={(values) => (
            <div class="row">
              <Button small icon="download" onClick={() => download('vt.toml', values.manifest)}>
                Download manifest
              </Button>
            </div>
          )}
          command={({ image_ref }) => [
            'vt',
            'plan',
            image_ref.trim() && ['--image', image_ref.trim()],
            envFlags(context),
          ]}
          submitLabel="Plan"
          onSubmit={(values) =>
            reviewPlan(context, {
              kind: 'manifest',
              manifest: values.manifest,
              image_ref: values.image_ref.trim() || undefined,
            }).catch(showFindings)
          }
        />
      </div>
    </Section>
  );
}
