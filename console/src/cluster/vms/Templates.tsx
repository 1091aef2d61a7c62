import { send, useList, type Schema } from '../../api';
import { Action, Empty, Page, Status, Table, Time } from '../../ui';
import { NodeLink } from '../links';
import { Explained, LabelTags, reasonOf } from '../parts';
import { CreateTemplate } from './CreateTemplate';
import { CreateVm } from './CreateVm';
import { metadataFields, metadataFlags, metadataPatch, protection } from './metadata';
import { describeSize } from './size';

export default function Templates() {
  const vms = useList('/v1/vms', {});
  return (
    <Page
      title="Templates"
      description="Immutable copies of a VM's disk, from which new VMs are created."
      actions={<CreateTemplate primary vms={vms.data ?? []} />}
    >
      <Table
        label="Templates"
        rows={useList('/v1/templates', {})}
        rowKey={(template) => template.id}
        search={(template) => `${template.name} ${template.image.ref}`}
        columns={[
          {
            header: 'Name',
            sort: (template) => template.name,
            cell: (template) => <Explained reason={template.image.ref}>{template.name}</Explained>,
          },
          {
            header: 'Status',
            cell: (template) => (
              <Explained reason={reasonOf(template)}>
                <Status value={template.status} />
              </Explained>
            ),
          },
          { header: 'Size', cell: (template) => describeSize(template.resources) },
          { header: 'Node', cell: (template) => <NodeLink id={template.node_id} /> },
          { header: 'Labels', cell: (template) => <LabelTags labels={template.labels} /> },
          {
            header: 'Created',
            sort: (template) => template.created_at,
            cell: (template) => <Time value={template.created_at} />,
          },
          { header: '', cell: (template) => <TemplateActions template={template} /> },
        ]}
        empty={
          <Empty
            icon="copy"
            title="No templates"
            command={['vt', 'vms', 'templates', 'create', 'NAME', '--from', 'VM']}
          >
            Set up a VM, then create a template from it.
          </Empty>
        }
      />
    </Page>
  );
}

function TemplateActions({ template }: { template: Schema<'Template'> }) {
  const path = { template_id: template.id };
  return (
    <>
      <CreateVm template={template} />
      <Action
        small
        label="Edit"
        title={`Edit ${template.name}`}
        submitLabel="Save"
        fields={metadataFields(template)}
        command={(values) => ['vt', 'vms', 'templates', 'update', template.name, metadataFlags(template, values)]}
        run={(values, key) =>
          send('patch', '/v1/templates/{template_id}', path, { body: metadataPatch(template, values), key })
        }
      />
      <Action
        small
        label="Delete"
        title={`Delete ${template.name}`}
        description="VMs that were created from the template are not affected."
        disabled={protection(template)}
        confirm={template.name}
        command={() => ['vt', 'vms', 'templates', 'delete', template.name]}
        run={(_, key) => send('delete', '/v1/templates/{template_id}', path, { key })}
      />
    </>
  );
}
