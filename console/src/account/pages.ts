// The pages load as one chunk, which compresses much better than a chunk for each.
export { default as AccessReview } from './access/AccessReview';
export { default as Members } from './access/Members';
export { default as Principals } from './access/Principals';
export { default as Tokens } from './access/Tokens';
export { default as Users } from './access/Users';
export { default as ClusterAudit } from './audit/ClusterAudit';
export { default as OrgAudit } from './audit/OrgAudit';
export { default as Profile } from './profile/Profile';
export { default as Policy } from './security/Policy';
export { default as Providers } from './security/Providers';
