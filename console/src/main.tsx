import { QueryClientProvider } from '@tanstack/preact-query';
import { render } from 'preact';
import './styles/main.css';
import { queryClient } from './api';
import { App } from './shell/App';
import { applyTheme } from './shell/theme';

applyTheme();

const root = document.getElementById('root');
if (root) {
  render(
    <QueryClientProvider client={queryClient}>
      <App />
    </QueryClientProvider>,
    root,
  );
}
