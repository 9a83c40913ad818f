/** Fields of objects that pile up without a load that creates them. */
import * as field from '../schema/field.ts';

export const accumulationFields = {
  name: field.string({
    description: 'Unique name. For customresources it is the kind: the name of its object sets.',
    required: true,
    example: 'workflows',
  }),
  resource: field.string({ description: 'Plural resource name.', default: 'customresources' }),
  rate: field.rate({
    description: 'Objects added per second.',
    required: true,
    min: '0/s',
    max: '100000/s',
    example: '0.1/s',
  }),
  stored: field.integer({
    description: 'Objects that exist already, beyond those of `objects`. They need no `uptime`.',
    default: '0',
    min: '0',
    max: '1000000000',
  }),
  size: field.bytes({
    description: 'Bytes of one object.',
    defaultNote: 'a typical size for the resource',
    min: '1',
    example: '20KB',
  }),
  lifetime: field.duration({
    description: "Time from an object's creation to its deletion.",
    default: 'forever',
    infinite: 'forever',
    min: '1s',
  }),
  evidence: field.string({
    description: 'Where the rate comes from, and how certain it is. The forecast repeats it.',
    example: 'creation times of 30 days',
  }),
};

const description = 'The growth of one kind.';

export const accumulation = field.list(
  field.group(() => ({ name: 'accumulation', description, fields: accumulationFields }), {
    description,
  }),
  {
    description:
      'Kinds that grow, for `uptime` and the forecast of the database. An entry sends no ' +
      'requests. It replaces the growth that `create` requests of the same kind imply.',
  },
);
