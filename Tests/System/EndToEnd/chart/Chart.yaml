# The release that the agent of agents.py upgrades.
apiVersion: v2
name: search
version: 1.0.0
